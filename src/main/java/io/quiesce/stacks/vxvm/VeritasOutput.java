package io.quiesce.stacks.vxvm;

import io.quiesce.core.command.UnreadableOutputException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output lines of a program. Creates parse errors that name the program.
 *
 * @param program the command line to show in errors, such as {@code vxdg list}
 */
public record VeritasOutput(String program, List<String> lines) {

    /** Comments, separators, and the warnings of the shell and the loader. A header of VCS has no blank after its #. */
    private static final Pattern NOISE = Pattern.compile(
            "\\s*(?:#+(?:\\s.*)?|[-=_]{3}[-=_\\s]*|\\*{3}.*|\\S+: warning: setlocale: .*|ERROR: ld\\.so: .*)?");

    /** After such a message, a listing may be incomplete. */
    private static final Pattern ERROR = Pattern.compile("\\b(?:ERROR|CRITICAL):? V-\\d");

    public VeritasOutput {
        lines = List.copyOf(lines);
    }

    /**
     * Wraps the output of a program that prints only ASCII under {@code LC_ALL=C}. Other characters mean corruption.
     *
     * @throws UnreadableOutputException if a character is neither printable ASCII nor a tab
     */
    public static VeritasOutput ascii(String program, List<String> lines) {
        VeritasOutput printed = new VeritasOutput(program, lines);
        for (String line : printed.filledLines()) {
            if (!line.chars().allMatch(c -> c == '\t' || (c >= ' ' && c <= '~'))) {
                throw printed.refuse(line, "printable ASCII");
            }
        }
        return printed;
    }

    /**
     * Like {@link #ascii}, but skips a banner, such as a licence notice. An error message of Veritas is never skipped.
     *
     * @param ownLine occurs in the program's header and in anything that could be one of its rows
     */
    public static VeritasOutput afterBanner(String program, List<String> lines, Pattern ownLine) {
        List<String> own = lines.stream()
                .dropWhile(line ->
                        !ownLine.matcher(line).find() && !ERROR.matcher(line).find())
                .toList();
        return ascii(program, own.isEmpty() ? lines : own);
    }

    /** The lines that are neither blank nor noise. */
    public List<String> filledLines() {
        return lines.stream().filter(line -> !NOISE.matcher(line).matches()).toList();
    }

    /** Returns the filled lines after the first, which must be the header. A repeated header is skipped. */
    public List<String> linesBelow(Pattern header, String expected) {
        List<String> filled = filledLines();
        if (filled.isEmpty() || !header.matcher(filled.get(0)).matches()) {
            throw lacks(expected);
        }
        return filled.stream().filter(header.asMatchPredicate().negate()).toList();
    }

    public List<String> linesBelow(String title) {
        return linesBelow(Pattern.compile("\\s*" + Pattern.quote(title) + "\\s*"), "'" + title + "' first");
    }

    /** Returns the only filled line, stripped. */
    public String onlyLine(Pattern form, String expected) {
        List<String> filled = filledLines();
        if (filled.size() != 1 || !form.matcher(filled.get(0).strip()).matches()) {
            throw lacks(expected);
        }
        return filled.get(0).strip();
    }

    public Matcher match(Pattern form, String line, String expected) {
        Matcher matcher = form.matcher(line);
        if (!matcher.matches()) {
            throw refuse(line, expected);
        }
        return matcher;
    }

    public UnreadableOutputException refuse(String line, String expected) {
        return new UnreadableOutputException(program, line, expected);
    }

    /** Returns the error for a missing part. The error refers to the whole output instead of one line. */
    public UnreadableOutputException lacks(String expected) {
        return new UnreadableOutputException(program, String.join("\n", lines), expected);
    }
}
