package io.quiesce.core.command;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names of scripts in command lines. A name is a path that begins with {@code scripts/}. Pure. */
public final class ScriptNames {

    public static final String FOLDER = "scripts/";

    private static final Pattern FIRST_WORD = Pattern.compile("\\s*+(" + FOLDER + "[^\\s;&|<>]*+)");

    /** Begins with the literal text, which a search finds much faster than a look behind. */
    private static final Pattern MENTION = Pattern.compile(FOLDER + "(?<![\\w./-]" + FOLDER + ")[\\w./-]++");

    private ScriptNames() {}

    /** Returns the first word of a line if it names a script. The name may be malformed. */
    public static Optional<String> calledBy(String line) {
        Matcher word = FIRST_WORD.matcher(line);
        return word.lookingAt() ? Optional.of(word.group(1)) : Optional.empty();
    }

    /** Returns what follows the name of the script, or the whole line if it names none. */
    public static String arguments(String line) {
        Matcher word = FIRST_WORD.matcher(line);
        return word.lookingAt() ? line.substring(word.end()).strip() : line;
    }

    /** Returns all that looks like the name of a script anywhere in a text, such as a whole diagram. */
    public static Stream<String> mentionedIn(String text) {
        return MENTION.matcher(text).results().map(MatchResult::group);
    }
}
