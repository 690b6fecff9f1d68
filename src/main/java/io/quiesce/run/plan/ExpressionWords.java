package io.quiesce.run.plan;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders the expressions of a stored plan as words. The stored text is left unchanged, because sealed
 * records contain it. Pure.
 */
public final class ExpressionWords {

    private static final Pattern AFTER_LABEL = Pattern.compile(" \\[(?:not )?[$#]\\{.*?}]");
    private static final Pattern EXPRESSION = Pattern.compile("(not )?[$#]\\{(.*?)}");
    private static final Pattern VALUE = Pattern.compile("(?<=each of )[$#]\\{[^}]*}|[$#]\\{[^}]*}(?= times)");
    private static final Pattern PART =
            Pattern.compile("'[^']*'|\"[^\"]*\"|(not |!\\s*)?empty\\s+([\\w.]+)|[=!<>]=|&&|\\|\\||!");
    private static final Map<String, String> OPERATORS = Map.of(
            "==", "is", "!=", "is not", "<=", "is at most", ">=", "is at least", "&&", "and", "||", "or", "!", "not");

    private ExpressionWords() {}

    /** Shows a labelled branch by its label alone, and any other by its condition in words. */
    public static String labels(String condition) {
        return condition(AFTER_LABEL.matcher(condition).replaceAll(""));
    }

    public static String condition(String text) {
        return EXPRESSION.matcher(text).replaceAll(found -> {
            String words = words(found.group(2));
            boolean isNegated = found.group(1) != null;
            if (words.matches("[\\w.]+")) {
                return words + (isNegated ? " is false" : " is true");
            }
            return Matcher.quoteReplacement(isNegated ? "not (" + words + ")" : words);
        });
    }

    /** In the text of a loop, its list and its count are values, and all else is a condition. */
    public static String loop(String text) {
        return condition(VALUE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "‹" + words(found.group().substring(2, found.group().length() - 1)) + "›")));
    }

    private static String words(String expression) {
        return PART.matcher(expression)
                .replaceAll(ExpressionWords::word)
                .strip()
                .replaceAll(" +", " ");
    }

    private static String word(MatchResult part) {
        if (part.group(2) != null) {
            return part.group(2) + (part.group(1) == null ? " is empty" : " is not empty");
        }
        String operator = OPERATORS.get(part.group());
        return operator == null ? Matcher.quoteReplacement(part.group()) : " " + operator + " ";
    }
}
