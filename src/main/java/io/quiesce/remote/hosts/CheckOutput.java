package io.quiesce.remote.hosts;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckHint;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckResult.Item;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the answer of a check, which follows the Monitoring Plugins' development guidelines: the exit code is the
 * status, and the first line is the sentence. Later lines may be fields, such as {@code object: osd.3: down}. Pure.
 *
 * @param name the check's label
 * @param cluster limits the nodes and the remedies that the output may name
 */
public record CheckOutput(String name, Cluster cluster) {

    static final int MAX_OBJECTS = 1000;
    static final int MAX_NAME = 200;
    static final int MAX_SENTENCE = 500;
    static final int MAX_OUTPUT = 4000;

    private static final int MAX_NAMED = 5;
    private static final Pattern FIELD = Pattern.compile("(object|node|remedy|advice):.*");
    private static final Pattern REMEDY = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,254}( \\S+)?");

    /** Colour codes, and the characters that would reorder or hide text on a page. */
    private static final Pattern UNPRINTABLE = Pattern.compile("\\e\\[[0-9;]*m|[\\p{Cc}\\p{Cf}&&[^\\n\\t]]");

    /** Python exits 1 when it crashes, which would read as a warning. */
    private static final String TRACEBACK = "Traceback (most recent call last):";

    /** Whether the check ran to its end. If not, another node may be able to answer. */
    public static boolean isAnswer(CommandResult result) {
        return result instanceof Exited exited && exited.isAnswer();
    }

    /**
     * @param subject the node or the cluster that the result is about
     * @param node the node that was asked
     */
    public CheckResult read(String subject, String node, CommandResult result) {
        if (!(result instanceof Exited exited)) {
            return unknown(subject, "%s did not answer: %s".formatted(node, Reading.endingText(result)), "");
        }
        String output = cut(printable(exited.out().text() + "\n" + exited.err().text()), MAX_OUTPUT);
        List<String> lines = lines(exited.out());
        // performance data follows the bar
        String sentence =
                lines.isEmpty() ? "" : lines.get(0).split("\\|", -1)[0].strip();
        if (!exited.isAnswer()
                || sentence.isEmpty()
                || FIELD.matcher(sentence).matches()
                || exited.err().text().contains(TRACEBACK)) {
            return unknown(subject, "The check gave no result on %s: %s".formatted(node, ending(exited)), output);
        }
        List<Item> objects = items(values(lines, "object"));
        boolean isCut = exited.out().truncated()
                || objects.size() > MAX_OBJECTS
                || objects.stream().anyMatch(object -> object.name().length() > MAX_NAME);
        return new CheckResult(
                name,
                subject,
                CheckStatus.ofExitCode(exited.code()),
                cut(sentence, MAX_SENTENCE),
                bounded(objects.stream()),
                bounded(items(values(lines, "node")).stream().filter(item -> isNode(item.name()))),
                remedy(lines).orElse(null),
                advice(lines).orElse(null),
                output,
                isCut,
                CheckHint.among(lines));
    }

    /** Returns a result for each node, in the order of their names. */
    public List<CheckResult> readPerNode(Map<Target, CommandResult> answers) {
        return answers.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(answer -> read(answer.getKey().node(), answer.getKey().node(), answer.getValue()))
                .toList();
    }

    /**
     * Returns the result of a check that one node runs for the whole cluster.
     *
     * @param answers the result from the node that answered, or from all nodes tried if none did; not empty
     */
    public CheckResult readForCluster(Map<Target, CommandResult> answers) {
        List<CheckResult> each = answers.entrySet().stream()
                .map(answer -> read(cluster.name(), answer.getKey().node(), answer.getValue()))
                .toList();
        if (each.size() == 1) {
            return each.get(0);
        }
        String nodes =
                Naming.firstFew(answers.keySet().stream().map(Target::node).toList(), MAX_NAMED);
        String reasons = each.stream().map(CheckResult::sentence).collect(Collectors.joining("\n"));
        return unknown(cluster.name(), "None of %s could answer.".formatted(nodes), cut(reasons, MAX_OUTPUT));
    }

    private CheckResult unknown(String subject, String why, String output) {
        String sentence = cut(printable(why).replace('\n', ' '), MAX_SENTENCE);
        return new CheckResult(name, subject, CheckStatus.UNKNOWN, sentence, List.of(), List.of(), null, null, output);
    }

    private static String ending(Exited exited) {
        return Reading.endingText(exited) + (Reading.lastLine(exited).isEmpty() ? ", and no output" : "");
    }

    /** The last line of a truncated output may be incomplete, and would name another object. */
    private static List<String> lines(Output out) {
        String text = out.text();
        int lastBreak = text.lastIndexOf('\n');
        return printable(out.truncated() && lastBreak >= 0 ? text.substring(0, lastBreak) : text)
                .lines()
                .toList();
    }

    private static Stream<String> values(List<String> lines, String field) {
        return lines.stream()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1).strip())
                .filter(value -> !value.isEmpty());
    }

    private static List<Item> items(Stream<String> values) {
        Map<String, Item> byName = new LinkedHashMap<>();
        values.map(value -> value.split(":( |$)", 2))
                .map(parts -> new Item(parts[0].strip(), parts.length == 1 ? "" : parts[1].strip()))
                .forEach(item -> byName.putIfAbsent(item.name(), item));
        return List.copyOf(byName.values());
    }

    private static List<Item> bounded(Stream<Item> items) {
        return items.limit(MAX_OBJECTS)
                .map(item -> new Item(cut(item.name(), MAX_NAME), cut(item.detail(), MAX_NAME)))
                .toList();
    }

    /** A host may name only a runbook of its own stack, for a node of its own cluster. */
    private Optional<Remedy> remedy(List<String> lines) {
        return values(lines, "remedy")
                .map(value -> value.replaceAll("\\s+", " "))
                .filter(value -> REMEDY.matcher(value).matches())
                .map(value -> value.split(" "))
                .filter(words -> cluster.stack().ownsRunbook(words[0]) && (words.length == 1 || isNode(words[1])))
                .map(words -> new Remedy(words[0], words.length == 1 ? null : words[1]))
                .findFirst();
    }

    private static Optional<String> advice(List<String> lines) {
        String advice = String.join(" ", values(lines, "advice").toList());
        return advice.isEmpty() ? Optional.empty() : Optional.of(cut(advice, MAX_SENTENCE));
    }

    private boolean isNode(String word) {
        return cluster.node(word).isPresent();
    }

    private static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("").strip();
    }

    private static String cut(String text, int longest) {
        if (text.length() <= longest) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(longest - 2)) ? longest - 2 : longest - 1;
        return text.substring(0, end) + "…";
    }
}
