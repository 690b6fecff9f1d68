package io.quiesce.record.transcript;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Shortens an output to the lines that differ from an earlier output, and restores it.
 *
 * <p>A drain sends the same read-only command to every node for hours, and most lines never change. A reference
 * replaces these lines, such as {@code … lines 4 to 68 as in command no. 4711}. The reference is a stored format, and
 * must not be reworded.
 */
public final class OutputDelta {

    private static final Pattern REFERENCE = Pattern.compile("… lines (\\d+) to (\\d+) as in command no\\. \\d+");

    private OutputDelta() {}

    /**
     * Replaces the repeated lines of an output with references.
     *
     * @param command the number of the command that printed the earlier output
     * @return empty if the result would save less than half, or could not be restored
     */
    static Optional<String> shortened(String answer, String earlier, long command) {
        List<String> lines = lines(answer);
        if (lines.stream().anyMatch(line -> REFERENCE.matcher(line).matches())) {
            return Optional.empty();
        }
        List<String> earlierLines = lines(earlier);
        Map<String, Integer> firstIndexOf = new HashMap<>();
        for (int index = 0; index < earlierLines.size(); index++) {
            firstIndexOf.putIfAbsent(earlierLines.get(index), index);
        }
        List<String> kept = new ArrayList<>();
        for (int at = 0; at < lines.size(); ) {
            int from = firstIndexOf.getOrDefault(lines.get(at), -1);
            int same = from < 0 ? 0 : sameLines(lines, at, earlierLines, from);
            String reference = "… lines %d to %d as in command no. %d".formatted(from + 1, from + same, command);
            List<String> repeated = lines.subList(at, at + same);
            if (repeated.stream().mapToInt(line -> line.length() + 1).sum() > reference.length()) {
                kept.add(reference);
                at += same;
            } else {
                kept.add(lines.get(at));
                at++;
            }
        }
        String text = String.join("\n", kept);
        return text.length() <= answer.length() / 2 ? Optional.of(text) : Optional.empty();
    }

    private static int sameLines(List<String> lines, int at, List<String> earlierLines, int from) {
        int same = 0;
        while (at + same < lines.size()
                && from + same < earlierLines.size()
                && lines.get(at + same).equals(earlierLines.get(from + same))) {
            same++;
        }
        return same;
    }

    /** Restores the full output. */
    public static String restore(String shortened, String earlier) {
        List<String> earlierLines = lines(earlier);
        List<String> lines = new ArrayList<>();
        for (String line : lines(shortened)) {
            Matcher reference = REFERENCE.matcher(line);
            if (reference.matches()) {
                lines.addAll(earlierLines.subList(
                        Integer.parseInt(reference.group(1)) - 1, Integer.parseInt(reference.group(2))));
            } else {
                lines.add(line);
            }
        }
        return String.join("\n", lines);
    }

    /** Returns a shortened output without its reference lines. */
    static String differing(String shortened) {
        return lines(shortened).stream()
                .filter(line -> !REFERENCE.matcher(line).matches())
                .collect(Collectors.joining("\n"));
    }

    /** Keeps trailing empty lines, so that joining the lines gives the same text. */
    private static List<String> lines(String text) {
        return List.of(text.split("\n", -1));
    }
}
