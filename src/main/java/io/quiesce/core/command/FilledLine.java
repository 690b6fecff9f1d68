package io.quiesce.core.command;

import io.quiesce.core.command.ShellLine.CodeUse;
import io.quiesce.core.command.ShellLine.Risk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command line with named placeholders, such as {@code rbd ls {{pool}}}. Each value reaches the program as one
 * argument, whatever characters it contains. Pure.
 *
 * <p>This class quotes the values, so it rejects a placeholder where quoting is unsafe, such as inside quotes. In a
 * comment, a newline in the value would end the comment. Arithmetic does not honour quotes. After {@code $'}, shells
 * disagree on whether a backslash escapes the closing quote.
 */
public final class FilledLine {

    static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ *([A-Za-z][A-Za-z0-9_]{0,63}) *}}");

    /** The placeholder for the name of the node that a line is about. */
    public static final String EACH = "each";

    /** Inside quotes these names are not placeholders but words of a Go template, as in Docker's output formats. */
    private static final Set<String> GO_KEYWORDS =
            Set.of("break", "continue", "else", "end", "print", "println", "true", "false", "nil");

    /** Names whose values are always names from the inventory. */
    private static final Set<String> INVENTORY_NAMES = Set.of("cluster", "node", "each");

    private static final String AS_ARGUMENT = "pass it as an argument: sh -c 'echo \"$1\"' sh %s";

    private final String line;
    private final List<LinePlaceholder> places;

    private record LinePlaceholder(String name, String text, int from, int to) {}

    private FilledLine(String line) {
        this.line = line;
        this.places = PLACEHOLDER
                .matcher(line)
                .results()
                .map(found -> new LinePlaceholder(found.group(1), found.group(), found.start(), found.end()))
                .toList();
    }

    /** Parses a line as written in a diagram. */
    public static FilledLine of(String line) {
        return new FilledLine(line);
    }

    /** Returns the names of the placeholders, in order of appearance. */
    public Set<String> names() {
        return shellPlaces().stream().map(LinePlaceholder::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<LinePlaceholder> shellPlaces() {
        return places.stream()
                .filter(place ->
                        !GO_KEYWORDS.contains(place.name()) || fault(place).isEmpty())
                .toList();
    }

    /** Describes the first unsafely placed placeholder, in a sentence without a full stop; empty if all are safe. */
    public Optional<String> fault() {
        return shellPlaces().stream().flatMap(place -> fault(place).stream()).findFirst();
    }

    private Optional<String> fault(LinePlaceholder place) {
        if (place.from() > 0 && "\\$".indexOf(line.charAt(place.from() - 1)) >= 0) {
            return Optional.of("'%s' follows '%s', expected a blank or the beginning of an argument"
                    .formatted(place.text(), line.charAt(place.from() - 1)));
        }
        return ShellNesting.unsafeContextAfter(line.substring(0, place.from()))
                .map(what -> "'%s' is inside %s; write it as a word of its own, it is quoted anyway. If a second"
                                .formatted(place.text(), what)
                        + " shell needs it, " + AS_ARGUMENT.formatted(place.text()));
    }

    /**
     * Describes the first place where a value would run as a command, whatever the value is, in a sentence without a
     * full stop. Quoting protects a value from one shell only, and not from a second one such as {@code sh -c}.
     *
     * @param isUntrusted whether the value of a name comes from a form or a host
     */
    public Optional<String> codeFault(Predicate<String> isUntrusted) {
        return firstCodeFault(use -> use.risk() == Risk.ANY_VALUE && isUntrusted.test(use.placeholder()));
    }

    /**
     * Like {@link #codeFault(Predicate)}, and also finds places where only some values would run as a command. A value
     * is trusted only if it is the inventory's: a form field or an answer cannot pass as the fact of the same name.
     *
     * @param values the values that are known so far
     * @param facts the facts of the inventory
     */
    public Optional<String> codeFault(Map<String, List<String>> values, Map<String, List<String>> facts) {
        return firstCodeFault(use -> {
            List<String> given = values.getOrDefault(use.placeholder(), List.of());
            return !given.equals(facts.get(use.placeholder()))
                    && switch (use.risk()) {
                        case ANY_VALUE -> true;
                        case OPTION -> given.stream().anyMatch(value -> value.startsWith("-"));
                        case NON_NUMBER -> given.stream().anyMatch(value -> value.contains("["));
                    };
        });
    }

    private Optional<String> firstCodeFault(Predicate<CodeUse> isFault) {
        Set<String> names = names();
        try {
            return ShellLine.of(line).codeUses().stream()
                    .filter(use -> names.contains(use.placeholder()) && !INVENTORY_NAMES.contains(use.placeholder()))
                    .filter(isFault)
                    .findFirst()
                    .map(FilledLine::describe);
        } catch (IllegalArgumentException tooDeep) {
            return Optional.ofNullable(tooDeep.getMessage());
        }
    }

    private static String describe(CodeUse use) {
        String place = "{{" + use.placeholder() + "}}";
        String how = use.program().isEmpty() ? "be run as a program" : "be run as code by " + use.program();
        String remedy = use.program().matches("ssh|rsh")
                ? "pass it as input: printf '%%s\\n' %s | ssh HOST 'read -r v; echo \"$v\"'"
                : AS_ARGUMENT;
        return switch (use.risk()) {
            case ANY_VALUE ->
                "'%s' would %s, which only a fact of the inventory may; write the command out and %s"
                        .formatted(place, how, remedy.formatted(place));
            case OPTION ->
                "the value of '%s' begins with '-', so %s would take it as an option; write -- before it"
                        .formatted(place, use.program());
            case NON_NUMBER -> "the value of '%s' would %s, expected a number".formatted(place, how);
        };
    }

    /**
     * Returns the line to send, with all placeholders filled.
     *
     * @param values at least one value for each placeholder, by name
     * @throws IllegalArgumentException if a placeholder has no value, or its values cannot be inserted safely
     */
    public String fill(Map<String, List<String>> values) {
        Preview whole = preview(values);
        if (!whole.gaps().isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no value for '%s'".formatted(whole.gaps().get(0)));
        }
        return whole.texts().get(0);
    }

    /** Like {@link #fill}, with a node's name for {@value #EACH}. */
    public String forNode(String node, Map<String, List<String>> values) {
        Map<String, List<String>> all = new HashMap<>(values);
        all.put(EACH, List.of(node));
        return fill(all);
    }

    /**
     * A line for which some values are still unknown.
     *
     * @param texts what stands before, between and after the gaps
     * @param gaps the names of the placeholders that have no value
     */
    public record Preview(List<String> texts, List<String> gaps) {}

    /** @throws IllegalArgumentException if a value cannot be inserted safely */
    public Preview preview(Map<String, List<String>> values) {
        fault().ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        List<String> texts = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        int done = 0;
        for (LinePlaceholder place : shellPlaces()) {
            text.append(line, done, place.from());
            done = place.to();
            List<String> known = values.getOrDefault(place.name(), List.of());
            if (known.isEmpty()) {
                texts.add(text.toString());
                gaps.add(place.name());
                text.setLength(0);
            } else {
                text.append(quoted(place, known));
            }
        }
        texts.add(text + line.substring(done));
        return new Preview(List.copyOf(texts), List.copyOf(gaps));
    }

    /** Fills in the values unquoted, for people to read. A placeholder without a value stays as written. */
    public String asText(Map<String, List<String>> values) {
        return PLACEHOLDER
                .matcher(line)
                .replaceAll(place -> Matcher.quoteReplacement(
                        String.join(", ", values.getOrDefault(place.group(1), List.of(place.group())))));
    }

    private String quoted(LinePlaceholder place, List<String> values) {
        if (values.size() > 1 && !standsAlone(place)) {
            throw new IllegalArgumentException(
                    "'%s' has %d values and is only a part of an argument; put blanks around it"
                            .formatted(place.name(), values.size()));
        }
        return values.stream().map(FilledLine::argument).collect(Collectors.joining(" "));
    }

    /**
     * Quotes every value. Even a plain word can be shell syntax, such as {@code if}, or {@code 2} before {@code >}. The
     * variable of a secret is split by empty quotes, so that a value cannot name a secret.
     */
    private static String argument(String value) {
        String quoted = CommandLine.quote(value);
        return (quoted.equals(value) ? "'" + value + "'" : quoted)
                .replace(CommandSecrets.PREFIX, CommandSecrets.PREFIX + "''");
    }

    private boolean standsAlone(LinePlaceholder place) {
        return (place.from() == 0 || ShellNesting.endsWord(line.charAt(place.from() - 1)))
                && (place.to() == line.length() || ShellNesting.endsWord(line.charAt(place.to())));
    }
}
