package io.quiesce.core.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a shell line into statements and words, after POSIX. It accepts any text: what a shell would refuse is read
 * as far as it goes. Pure.
 */
final class ShellParser {

    static final int MAX_DEPTH = 40;

    private static final Map<String, String> CLOSERS =
            Map.of("{", "}", "if", "fi", "while", "done", "until", "done", "for", "done", "case", "esac");
    private static final Set<String> BEFORE_COMMAND = Set.of("!", "then", "elif", "else", "do");
    private static final Pattern KEYWORD = Pattern.compile("([a-z]+|[{}!])(?=[\\s;&|()<>]|$)");
    private static final Pattern BLANKS = Pattern.compile("(?:[ \\t]|\\\\\\n)*+(?:#[^\\n]*)?");
    private static final Pattern REDIRECTION = Pattern.compile("[0-9]*(<<<|<<|<&|<>|<|&?>[>&|]?)(?!\\()");
    private static final Pattern SEPARATOR = Pattern.compile(";;&?|;&|&&|\\|\\||\\|&|[;&|\\n)]");
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_]\\w*|[0-9@*])");
    private static final Pattern FUNCTION = Pattern.compile("(?:function +)?(\\w+) *\\( *\\)");

    /**
     * One word.
     *
     * @param text without its quotes; placeholders and variables stand as written
     * @param arithmetic the variables that it reads within {@code $((…))}
     */
    record Word(
            String text,
            Set<String> placeholders,
            Set<String> variables,
            Set<String> arithmetic,
            List<Statement> substitutions) {}

    /**
     * A simple command, or a compound one with its {@code body}. A loop's {@code for x in …} and a function's {@code
     * function name} appear as simple commands.
     *
     * @param isPiped whether it reads the output of the statement before it
     */
    record Statement(List<Word> words, List<Word> inputs, List<Word> outputs, List<Statement> body, boolean isPiped) {}

    private final String line;
    private int depth;
    private int position;
    private boolean hasHereDocument;

    private ShellParser(String line, int depth) {
        this.line = line;
        this.depth = depth;
    }

    /** @throws IllegalArgumentException if the line is nested more than {@link #MAX_DEPTH} levels deep */
    static List<Statement> parse(String line) {
        return new ShellParser(line, 0).statements("");
    }

    static void checkDepth(int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the line is nested more than %d levels deep".formatted(MAX_DEPTH));
        }
    }

    private List<Statement> statements(String closer) {
        checkDepth(++depth);
        List<Statement> statements = new ArrayList<>();
        String separator = closer.equals("esac") ? ";;" : "";
        while (position < line.length()) {
            if (separator.startsWith(";;") || separator.equals(";&")) {
                statements.add(casePattern());
            }
            take(BLANKS);
            if (keyword().equals(closer) && !closer.isEmpty()) {
                take(KEYWORD);
                break;
            }
            statements.add(statement(separator.equals("|") || separator.equals("|&")));
            separator = take(SEPARATOR);
            if (separator.equals(")") && closer.equals(")")) {
                break;
            }
            if (separator.equals("\n") && hasHereDocument) {
                position = line.length();
            }
        }
        depth--;
        return statements;
    }

    /** Reads the words up to the parenthesis that ends a pattern, as arguments of {@code case}. */
    private Statement casePattern() {
        List<Word> words = new ArrayList<>(List.of(literal("case")));
        take(BLANKS);
        while (position < line.length() && !keyword().equals("esac") && !skip(")")) {
            if (ShellNesting.endsWord(line.charAt(position))) {
                position++;
            } else {
                words.add(word());
            }
        }
        return new Statement(words, List.of(), List.of(), List.of(), false);
    }

    private Statement statement(boolean isPiped) {
        while (BEFORE_COMMAND.contains(keyword())) {
            take(KEYWORD);
            take(BLANKS);
        }
        Statement statement =
                new Statement(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), isPiped);
        Matcher function = matcherAtPosition(FUNCTION);
        if (function.lookingAt()) {
            statement.words().addAll(List.of(literal("function"), literal(function.group(1))));
            position = function.end();
            return statement;
        }
        String keyword = keyword();
        if (CLOSERS.containsKey(keyword)) {
            take(KEYWORD);
            if (keyword.equals("for")) {
                statement.words().add(literal(keyword));
                addWords(statement);
            }
            statement.body().addAll(statements(CLOSERS.get(keyword)));
        }
        addWords(statement);
        return statement;
    }

    private void addWords(Statement statement) {
        for (take(BLANKS); position < line.length(); take(BLANKS)) {
            String redirection = take(REDIRECTION);
            if (!redirection.isEmpty()) {
                hasHereDocument |= redirection.matches("[0-9]*<<");
                take(BLANKS);
                (redirection.contains("<") ? statement.inputs() : statement.outputs()).add(word());
            } else if (skip("(")) {
                statement.body().addAll(statements(")"));
            } else if (matcherAtPosition(SEPARATOR).lookingAt()) {
                return;
            } else {
                statement.words().add(word());
            }
        }
    }

    private Word word() {
        Word parts = new Word("", new HashSet<>(), new HashSet<>(), new HashSet<>(), new ArrayList<>());
        StringBuilder text = new StringBuilder();
        if (skip("<(") || skip(">(")) {
            parts.substitutions().addAll(statements(")"));
            text.append("$(…)");
        }
        boolean isQuoted = false;
        while (position < line.length() && (isQuoted || !ShellNesting.endsWord(line.charAt(position)))) {
            if (skip("\"")) {
                isQuoted = !isQuoted;
            } else if (!isQuoted && skip("'")) {
                text.append(upTo("'"));
            } else {
                text.append(piece(parts, isQuoted));
            }
        }
        return new Word(
                text.toString(), parts.placeholders(), parts.variables(), parts.arithmetic(), parts.substitutions());
    }

    /** Reads one character or one expansion, which it adds to the word. Returns its text. */
    private String piece(Word word, boolean isQuoted) {
        Matcher placeholder = matcherAtPosition(FilledLine.PLACEHOLDER);
        Matcher variable = matcherAtPosition(VARIABLE);
        if (placeholder.lookingAt()) {
            word.placeholders().add(placeholder.group(1));
            return take(FilledLine.PLACEHOLDER);
        } else if (variable.lookingAt()) {
            word.variables().add(variable.group(1));
            return take(VARIABLE);
        } else if (line.startsWith("$((", position)) {
            int from = position;
            skip("$(");
            statements(")");
            Matcher names = NAME.matcher(line).region(from, position);
            names.results().map(MatchResult::group).forEach(word.arithmetic()::add);
            return "0";
        } else if (skip("$(")) {
            word.substitutions().addAll(statements(")"));
            return "$(…)";
        } else if (skip("`")) {
            word.substitutions().addAll(new ShellParser(upTo("`"), depth).statements(""));
            return "$(…)";
        }
        boolean escapes = line.charAt(position) == '\\'
                && position + 1 < line.length()
                && (!isQuoted || "$`\"\\".indexOf(line.charAt(position + 1)) >= 0);
        position += escapes ? 2 : 1;
        return line.substring(position - 1, position);
    }

    private static Word literal(String text) {
        return new Word(text, Set.of(), Set.of(), Set.of(), List.of());
    }

    private String keyword() {
        Matcher keyword = matcherAtPosition(KEYWORD);
        return keyword.lookingAt() ? keyword.group() : "";
    }

    private String upTo(String end) {
        int found = line.indexOf(end, position);
        String text = line.substring(position, found < 0 ? line.length() : found);
        position += text.length();
        skip(end);
        return text;
    }

    private boolean skip(String text) {
        boolean isThere = line.startsWith(text, position);
        position += isThere ? text.length() : 0;
        return isThere;
    }

    private String take(Pattern pattern) {
        Matcher found = matcherAtPosition(pattern);
        if (!found.lookingAt()) {
            return "";
        }
        position = found.end();
        return found.group();
    }

    private Matcher matcherAtPosition(Pattern pattern) {
        return pattern.matcher(line).region(position, line.length());
    }
}
