package io.quiesce.record.mask;

import io.quiesce.core.basics.SecretMask;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Anonymises texts by replacing addresses, ids and names. A value gets the same alias everywhere, so use one mask for
 * all texts of a file. Not thread-safe.
 *
 * <p>Names are replaced if they are among the {@link MaskedNames}. Addresses and ids are recognised by their form.
 * Unknown names and ordinary words are not replaced, so a person must read a file before publishing it.
 */
public final class Mask {

    public static final String UUID = "[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}(?![0-9a-f])";

    /** A header of {@link io.quiesce.core.command.Sections}, and its lines. */
    private static final Pattern SECTION = Pattern.compile("(?md)^(@[a-z][a-z0-9-]* \\d{1,3}\\n)((?:\\|.*+\\n?)*+)");

    private static final Pattern BAR = Pattern.compile("(?md)^\\|");
    private static final Pattern LINE_START = Pattern.compile("(?md)^");

    /** Finds values of one kind. The expression has no capturing group. */
    record Replacement(String regex, UnaryOperator<String> alias) {}

    private final MaskedNames names;
    private final List<Replacement> replacements;
    private final Pattern pattern;

    /** Names that are added later are not masked. */
    public Mask(MaskedNames names) {
        this.names = names;
        this.replacements = names.replacements();
        this.pattern = Pattern.compile(
                replacements.stream().map(Replacement::regex).collect(Collectors.joining(")|(", "(", ")")),
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** Replaces names, addresses and ids, in one pass, so that no alias is taken for a name. */
    public String apply(String text) {
        return names.whole(text)
                .orElseGet(() -> pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(alias(match))));
    }

    /**
     * Like {@link #apply}, but also removes secrets. Keeps the section headers and line prefixes of an output intact.
     */
    public String redact(String text) {
        StringBuilder masked = new StringBuilder();
        Matcher section = SECTION.matcher(text);
        int end = 0;
        while (section.find()) {
            masked.append(redactPlain(text.substring(end, section.start()))).append(section.group(1));
            String lines = redactPlain(BAR.matcher(section.group(2)).replaceAll(""));
            masked.append(LINE_START.matcher(lines).replaceAll("|"));
            if (section.group(2).endsWith("\n") && !lines.endsWith("\n")) {
                masked.append('\n');
            }
            end = section.end();
        }
        return masked.append(redactPlain(text.substring(end))).toString();
    }

    private String redactPlain(String text) {
        return text.isEmpty() ? text : apply(Secrets.redactKeepingQuotes(SecretMask.KNOWN.hide(text)));
    }

    /** Returns the alias of this person, which is the same in all texts. */
    public String person(String login) {
        return names.person(login);
    }

    private String alias(MatchResult match) {
        int group = 1;
        while (match.start(group) < 0) {
            group++;
        }
        return replacements.get(group - 1).alias().apply(match.group());
    }
}
