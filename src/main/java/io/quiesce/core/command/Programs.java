package io.quiesce.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells which programs a command line calls, as far as its words show it. Pure. */
public final class Programs {

    /** Matches a redirection with its target, such as {@code 2>&1}. */
    private static final String REDIRECTION = "[0-9]*&?[<>][<>&|]*\\s*[^\\s;&|(){}<>`'\"]*";

    /**
     * Matches an assignment with the quoted parts of its value. It stops before quotes with a substitution, in which
     * quotes may nest. It leaves out PATH, after which the program need not be on the usual path.
     */
    private static final String ASSIGNMENT =
            "(?!PATH=)\\w+=(?:'[^']*'|\"(?:(?!\\$\\()[^\"\\\\`]|\\\\.)*+\"|[^\\s;&|(){}<>`'\"])*+";

    private static final Pattern WORD = Pattern.compile(ASSIGNMENT + "|'[^']*'|\"(?:[^\"\\\\]|\\\\.)*+\"|" + REDIRECTION
            + "|([;&|(){}\\n`]|\\$\\()|[^\\s;&|(){}<>`'\"]+");

    /** Matches a placeholder of a {@link FilledLine}. */
    private static final Pattern PLACE = Pattern.compile("\\{\\{ *\\w+ *}}");

    /** Shell keywords that are followed by a command. */
    private static final Set<String> KEYWORDS_BEFORE_COMMAND =
            Set.of("!", "if", "then", "elif", "else", "while", "until", "do");

    /** Shell keywords that are not followed by a command. */
    private static final Set<String> OTHER_KEYWORDS = Set.of("for", "case", "in", "esac", "fi", "done", "function");

    /** Programs that run another program, given as their argument. */
    private static final Set<String> CALLERS =
            Set.of("sudo", "env", "nohup", "exec", "command", "time", "timeout", "nice", "xargs");

    /** Options of the {@link #CALLERS} whose value is not a program, such as a user name. */
    private static final Pattern OPTION_WITH_VALUE = Pattern.compile("-[A-Za-z]*[aCDgUu]|--(user|group|chdir)");

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./\\[][A-Za-z0-9_.+/-]*");

    private Programs() {}

    /** Returns the names of the programs, sorted. Ignores quoted text. */
    public static Set<String> calledBy(String line) {
        Set<String> programs = new TreeSet<>();
        List<String> command = new ArrayList<>();
        Matcher word = WORD.matcher(PLACE.matcher(line).replaceAll("''"));
        while (word.find()) {
            if (word.group(1) == null) {
                command.add(word.group());
            } else {
                add(command, programs);
                command.clear();
            }
        }
        add(command, programs);
        return programs;
    }

    private static void add(List<String> words, Set<String> programs) {
        boolean afterCaller = false;
        boolean isOptionValue = false;
        for (String word : words) {
            boolean precedesProgram = isOptionValue
                    || KEYWORDS_BEFORE_COMMAND.contains(word)
                    || word.matches("\\w+=.*|" + REDIRECTION)
                    || (afterCaller && word.matches("-.*|[0-9.]+[smhd]?|[A-Z]+"));
            isOptionValue = afterCaller
                    && !isOptionValue
                    && OPTION_WITH_VALUE.matcher(word).matches();
            if (precedesProgram) {
                continue;
            }
            if (OTHER_KEYWORDS.contains(word) || !NAME.matcher(word).matches()) {
                return;
            }
            programs.add(word);
            if (!CALLERS.contains(word)) {
                return;
            }
            afterCaller = true;
        }
    }
}
