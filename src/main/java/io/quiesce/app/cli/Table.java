package io.quiesce.app.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Rows in aligned columns, one line each. Nothing is cut off, so put the longest column last. */
public final class Table {

    private final List<List<Text>> rows = new ArrayList<>();

    public Table(String... headings) {
        rows.add(Stream.of(headings).map(Text::bold).toList());
    }

    /** Adds a row. A cell is a {@link Text}, or anything else as plain text. */
    public Table row(Object... cells) {
        if (cells.length != rows.get(0).size()) {
            throw new IllegalArgumentException("a row has %d cells, but the table has %d columns"
                    .formatted(cells.length, rows.get(0).size()));
        }
        rows.add(Stream.of(cells).map(cell -> Text.of(cell).onOneLine()).toList());
        return this;
    }

    List<List<Text>> lines() {
        int[] widths = new int[rows.get(0).size()];
        for (List<Text> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).width());
            }
        }
        return rows.stream().map(row -> padded(row, widths)).toList();
    }

    private static List<Text> padded(List<Text> row, int[] widths) {
        List<Text> line = new ArrayList<>();
        int gap = 0;
        for (int column = 0; column < widths.length; column++) {
            Text cell = row.get(column);
            if (cell.width() > 0) {
                line.add(Text.of(" ".repeat(gap)));
                line.add(cell);
                gap = 0;
            }
            gap += widths[column] - cell.width() + 2;
        }
        return line;
    }
}
