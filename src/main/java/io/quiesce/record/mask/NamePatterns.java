package io.quiesce.record.mask;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parts of the regular expressions that find names. */
public final class NamePatterns {

    /** The start of a word, also after an escape of JSON, of a URL or of a terminal. */
    public static final String BEGINNING = "(?:(?<![\\p{L}\\p{N}])|(?<=\\\\[nrt]|%[0-9A-F]{2}|[\\[;]\\d{1,2}m))";

    public static final String END = "(?![\\p{L}\\p{N}])";

    /** Only common top-level domains count, because files and units have dots too. */
    static final String DNS_NAME = "(?<![a-z0-9.\\\\-])(?:[a-z0-9][a-z0-9-]{0,62}+\\.){1,8}"
            + "(?:com|net|org|edu|gov|mil|biz|eu|de|uk|fr|nl|be|ch|at|it|es|se|us|ca|au|jp|cn|ru|br|io"
            + "|no|pl|fi|dk|in|kr|nz|cz|sk|hu|ro|gr|pt|ie|lu|ua|il|za|mx|sg|hk|tw|co|ai|cloud|dev|tech"
            + "|lan|corp|intra|internal|example|(?<!\\brc\\.)local)(?![\\w-])";

    /** Matches a mail address under any top-level domain, but not a systemd unit such as {@code ceph-osd@3.service}. */
    static final String MAIL_ADDRESS =
            BEGINNING + "(?<!\\\\)[\\p{L}\\p{N}][\\p{L}\\w.+-]{0,63}+@(?:[a-z0-9][a-z0-9-]{0,62}+\\.){1,8}"
                    + "(?!(?:service|socket|target|timer|mount|slice|scope|path|log|pid|conf)\\b)[a-z]{2,24}(?![\\w-]|\\.\\w)";

    static final String ISCSI_NAME = "iqn\\.\\d{4}-\\d\\d\\.[\\w.:-]*\\w";

    private NamePatterns() {}

    /** Returns the first group of each match. */
    public static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    /** Builds an alternation that tests common prefixes once. Logs are long, and there may be a thousand names. */
    public static String oneOf(Collection<String> names) {
        if (names.isEmpty()) {
            return "(?!)";
        }
        String beginning = names.stream().reduce(NamePatterns::commonPrefix).orElse("");
        Map<Integer, List<String>> ends = names.stream()
                .map(name -> name.substring(beginning.length()))
                .filter(end -> !end.isEmpty())
                .collect(Collectors.groupingBy(end -> end.codePointAt(0), TreeMap::new, Collectors.toList()));
        String quoted = beginning.isEmpty() ? "" : Pattern.quote(beginning);
        String rest = ends.values().stream().map(NamePatterns::oneOf).collect(Collectors.joining("|", "(?:", ")"));
        String optional = names.contains(beginning) ? "?" : "";
        return ends.isEmpty() ? quoted : quoted + rest + optional;
    }

    private static String commonPrefix(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length())
                && one.codePointAt(length) == other.codePointAt(length)) {
            length += Character.charCount(one.codePointAt(length));
        }
        return one.substring(0, length);
    }
}
