package io.quiesce.run.plan;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An approved command line: literal texts that alternate with gaps for placeholders whose values are not known yet.
 *
 * @param nodes where it may run
 * @param texts one more than there are gaps
 * @param gaps the names of the placeholders
 */
public record PlannedLine(List<String> nodes, List<String> texts, List<String> gaps) {

    public PlannedLine {
        nodes = List.copyOf(nodes);
        texts = List.copyOf(texts);
        gaps = List.copyOf(gaps);
        if (texts.size() != gaps.size() + 1) {
            throw new IllegalArgumentException("a line with %d gaps has %d texts".formatted(gaps.size(), texts.size()));
        }
    }

    public static PlannedLine withoutGaps(List<String> nodes, String line) {
        return new PlannedLine(nodes, List.of(line), List.of());
    }

    /** Returns the line as people read it, with the given wording for each gap. */
    public String show(UnaryOperator<String> gap) {
        StringBuilder line = new StringBuilder(texts.get(0));
        for (int i = 0; i < gaps.size(); i++) {
            line.append(gap.apply(gaps.get(i))).append(texts.get(i + 1));
        }
        return line.toString();
    }
}
