package io.quiesce.inventory.sshconfig;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A keyword and its arguments.
 *
 * @param keyword as it is written
 * @param arguments at least one
 */
record ConfigLine(Path file, int number, String keyword, List<String> arguments) {

    private static final Pattern FORWARD =
            Pattern.compile("ssh (?:-W %1$s %2$s|%2$s -W %1$s)".formatted("(?:%h|\\[%h]):%p", "(\\w[\\w.@-]*)"));

    String key() {
        return keyword.toLowerCase(Locale.ROOT);
    }

    String value() {
        return arguments.get(0);
    }

    boolean is(String word) {
        return value().equalsIgnoreCase(word);
    }

    /**
     * Translates {@code ProxyCommand ssh -W %h:%p gate}, the older way to write ProxyJump. Other lines stay.
     *
     * @param isOwnFile whether the argument of {@code -F} names the file that is being read, which a jump uses anyway
     */
    ConfigLine withJumpForProxy(Predicate<String> isOwnFile) {
        List<String> words = new ArrayList<>(arguments);
        words.remove("-q");
        int option = words.indexOf("-F");
        if (option >= 0 && option + 1 < words.size() && isOwnFile.test(words.get(option + 1))) {
            words.subList(option, option + 2).clear();
        }
        Matcher forward = FORWARD.matcher(String.join(" ", words));
        return key().equals("proxycommand") && forward.matches()
                ? new ConfigLine(file, number, "ProxyJump", List.of(forward.group(forward.group(1) == null ? 2 : 1)))
                : this;
    }

    /** Splits what follows a keyword, up to a comment. Returns empty if a quote is not closed. */
    static Optional<List<String>> split(String text) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < text.length() && text.charAt(at) != '#') {
            if (isBlank(text.charAt(at))) {
                at++;
                continue;
            }
            StringBuilder word = new StringBuilder();
            char quote = 0;
            for (; at < text.length() && (quote != 0 || !isBlank(text.charAt(at))); at++) {
                char one = text.charAt(at);
                String escapable = quote == 0 ? "'\"\\ " : "'\"\\";
                if (one == '\\' && at + 1 < text.length() && escapable.indexOf(text.charAt(at + 1)) >= 0) {
                    word.append(text.charAt(++at));
                } else if (quote == 0 && (one == '"' || one == '\'')) {
                    quote = one;
                } else if (quote != 0 && one == quote) {
                    quote = 0;
                } else {
                    word.append(one);
                }
            }
            if (quote != 0) {
                return Optional.empty();
            }
            words.add(word.toString());
        }
        return Optional.of(words);
    }

    private static boolean isBlank(char one) {
        return one == ' ' || one == '\t';
    }
}
