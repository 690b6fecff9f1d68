package io.quiesce.core.basics;

import java.util.List;

/** Patterns as OpenSSH has them: {@code *} is any text, and {@code ?} is one character. Case matters. */
public final class Wildcards {

    private Wildcards() {}

    /** Whether a pattern matches the text, and none that is negated by a leading {@code !} does. */
    public static boolean match(List<String> patterns, String text) {
        boolean found = false;
        for (String pattern : patterns) {
            if (!pattern.startsWith("!")) {
                found = found || match(pattern, text);
            } else if (match(pattern.substring(1), text)) {
                return false;
            }
        }
        return found;
    }

    public static boolean match(String pattern, String text) {
        int inPattern = 0;
        int inText = 0;
        int afterStar = -1;
        int endOfStar = 0;
        while (inText < text.length()) {
            int wanted = inPattern < pattern.length() ? pattern.charAt(inPattern) : -1;
            if (wanted == '*') {
                afterStar = ++inPattern;
                endOfStar = inText;
            } else if (wanted == '?' || wanted == text.charAt(inText)) {
                inPattern++;
                inText++;
            } else if (afterStar >= 0) {
                inPattern = afterStar;
                inText = ++endOfStar;
            } else {
                return false;
            }
        }
        return pattern.substring(inPattern).chars().allMatch(rest -> rest == '*');
    }
}
