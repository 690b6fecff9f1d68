package io.quiesce.record.mask;

import io.quiesce.core.basics.SecretPatterns;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes apparent secrets from the places where people and programs usually write them. Text pasted into an issue
 * tracker may be public, and stays there.
 *
 * <p>Repetitions before a value are bounded, because a log may hold a word of a million letters.
 */
public final class Secrets {

    private static final String KEY =
            "(?:secret|passwd|password|passphrase|token|private[_-]?key|api[_-]?key|access[_-]?key|erlang_cookie)";

    private static final String QUOTED = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\"[^\"\\n]*\"|'[^'\\n]*'";

    private static final Pattern JSON_KEY = Pattern.compile("(?<!\\\\)\"\\s*:\\s*$");

    /** The first group of each match is kept, and the rest becomes asterisks. */
    private static final List<Pattern> KINDS = List.of(
            // a passphrase without quotes may have spaces
            secret("(passphrase[ \\t]{0,4}[:=][ \\t]{0,4}+)(?!')[^\"\\\\\\n]+"),
            // a key with an optional suffix, and its value, as in settings, JSON and Python
            secret("(" + KEY + "[\\w.-]{0,40}\\\\{0,2}[\"']?\\s{0,4}[:=]\\s{0,4})(?:" + QUOTED + "|[^\\s,;}\\]]+)"),
            // "pwd", unless the value is a path: a shell keeps its working directory in PWD
            secret("(pwd\\\\{0,2}[\"']?\\s{0,4}[:=]\\s{0,4})(?![\"']?[/~])(?:" + QUOTED + "|[^\\s,;}\\]]+)"),
            // "pass" alone is too common a word, except in an assignment
            secret("((?:_pass\\\\{0,2}[\"']?\\s{0,4}[:=]|\\bpass=)\\s{0,4})(?:" + QUOTED + "|[^\\s,;}\\]]+)"),
            // an option and its value, except options that end in -file or -stdin
            secret("((?<![\\w-])--?(?:[\\w-]{0,40}[_-])?(?:" + KEY
                    + "|pwd|pass)(?!\\w{0,40}-(?:file|stdin))[\\w-]{0,40}\\s{1,4})(?:" + QUOTED + "|(?!--)\\S+)"),
            secret("(<[\\w:-]{0,40}" + KEY + "[^<>\\n]{0,200}>)[^<]+"),
            // headers of HTTP
            secret("((?:authorization|\\bcookie)\\\\{0,2}[\"']?\\s{0,4}[:=]\\s{0,4})(?:" + QUOTED
                    + "|digest[^\\n]*|[^\"'\\n]+)"),
            secret("(\\bbearer\\s{1,4})(?!(?:tokens?|auth\\w*|realm|is|was|of|for|in|not)\\b)[\\w.~+/=-]+"),
            // options of one letter, which mean something else to other programs
            secret("(\\bsshpass\\s{1,4}-p\\s{0,4})(?:" + QUOTED + "|\\S+)"),
            secret("(\\bmysql\\w{0,20}\\s[^\\n|;]{0,100}?(?<=\\s)-p)(?:" + QUOTED + "|\\S+)"),
            secret("(\\bipmitool\\s[^\\n|;]{0,100}?(?<=\\s)-P\\s{1,4})(?:" + QUOTED + "|\\S+)"),
            secret("((?<=\\s)(?:-u|--user)[\\s=]{1,4}[\"']?(?!\\d+:|\\w+://)[^\\s:\"']{1,100}:)[^\\s\"']+"),
            secret("(\\bredis-cli\\s[^\\n|;]{0,100}?(?<=\\s)-a\\s{1,4})(?:" + QUOTED + "|\\S+)"),
            // shortened tokens, and any JSON in base 64
            secret("(qsc_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-)[\\w-]{10,}"),
            secret("(?-i)(eyJ)[\\w-]{8,}+[\\w.-]*"),
            // the hash of a password, as in /etc/shadow
            secret("(\\$(?:1|2[aby]|5|6|y)\\$)[\\w./$,=]{16,}"));

    private Secrets() {}

    private static Pattern secret(String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
    }

    public static String redact(String text) {
        return redact(text, match -> "$1****");
    }

    /** Like {@link #redact(String)}, but JSON stays valid. */
    static String redactKeepingQuotes(String text) {
        return redact(text, match -> {
            String value = match.group().substring(match.group(1).length());
            if (JSON_KEY.matcher(match.group(1)).find()) {
                return value.startsWith("{") || value.equals("[")
                        ? "$0"
                        : value.startsWith("[") ? "$1[\"****\"" : "$1\"****\"";
            }
            return value.startsWith("\"") ? "$1\"****\"" : value.endsWith("\"") ? "$1****\"" : "$1****";
        });
    }

    private static String redact(String text, Function<MatchResult, String> replacement) {
        String safe = text;
        for (Pattern kind :
                Stream.concat(KINDS.stream(), SecretPatterns.ALL.stream()).toList()) {
            safe = kind.matcher(safe).replaceAll(replacement);
        }
        return safe;
    }
}
