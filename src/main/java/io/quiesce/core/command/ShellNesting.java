package io.quiesce.core.command;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Tracks which quotes and parentheses are open in a shell line. Quoting starts afresh inside {@code $(…)}. */
final class ShellNesting {

    /** Stands for the second parenthesis of {@code ((…))}. */
    private static final char ARITHMETIC = '\1';

    private final Deque<Character> open = new ArrayDeque<>();

    private ShellNesting() {}

    static boolean endsWord(char c) {
        return " \t;&|()<>\n".indexOf(c) >= 0;
    }

    /** Names the context at the end of the text, if a quoted value would be unsafe there. */
    static Optional<String> unsafeContextAfter(String text) {
        return new ShellNesting().scan(text);
    }

    private Optional<String> scan(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            char before = i == 0 ? ' ' : text.charAt(i - 1);
            if (isIn('\'')) {
                if (c == '\'') {
                    open.pop();
                }
            } else if (c == '\\') {
                i++;
            } else if (c == '\'' && before == '$' && !isIn('"')) {
                return Optional.of("what follows $'");
            } else if (isIn('(') && text.startsWith("case ", i) && endsWord(before)) {
                // case patterns end with an unmatched parenthesis
                return Optional.of("'case' within '(…)'");
            } else if (c == '#' && !isIn('"') && !isIn('`') && endsWord(before)) {
                return Optional.of("a comment");
            } else {
                openOrClose(c, before);
            }
        }
        return unsafeOpening();
    }

    private void openOrClose(char c, char before) {
        boolean closesQuote = c != '(' && isIn(c);
        boolean closesParenthesis = c == ')' && (isIn('(') || isIn(ARITHMETIC));
        if (closesQuote || closesParenthesis) {
            open.pop();
        } else if (c == '`' || c == '"' || (c == '\'' && !isIn('"'))) {
            open.push(c);
        } else if (c == '(' && (!isIn('"') || before == '$')) {
            open.push(before == '(' ? ARITHMETIC : c);
        }
    }

    private Optional<String> unsafeOpening() {
        if (isIn('\'')) {
            return Optional.of("single quotes");
        }
        if (isIn('"')) {
            return Optional.of("double quotes");
        }
        if (open.contains('`')) {
            return Optional.of("backquotes");
        }
        return open.contains(ARITHMETIC) ? Optional.of("'((…))'") : Optional.empty();
    }

    private boolean isIn(char opener) {
        return !open.isEmpty() && open.getFirst() == opener;
    }
}
