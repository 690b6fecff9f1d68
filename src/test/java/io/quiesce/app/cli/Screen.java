package io.quiesce.app.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a terminal shows after some output, with its scrollback. It knows the sequences that Quiesce and Bash send. */
public final class Screen {

    static final int COLUMNS = 132;

    private static final Pattern TOKEN = Pattern.compile("\033\\[([?\\d]*)([a-zA-Z])|(?s).");
    private static final Map<String, String> STYLES = Map.of(
            "0", "",
            "1", " fill='#fff' font-weight='bold'",
            "2", " fill='#9aa4b0'",
            "31", " fill='#ff7b72'",
            "32", " fill='#56d364'",
            "33", " fill='#e3b341'");

    private record Cell(String character, String style) {}

    private final List<List<Cell>> lines = new ArrayList<>(List.of(new ArrayList<>()));
    private int column;
    private String style = "0";
    private boolean wraps = true;

    Screen(String output) {
        for (Matcher token = TOKEN.matcher(output); token.find(); ) {
            if (token.group(2) == null) {
                put(token.group());
            } else {
                obey(token.group(1), token.group(2));
            }
        }
    }

    private List<Cell> line() {
        return lines.get(lines.size() - 1);
    }

    private void obey(String argument, String command) {
        if (command.equals("m")) {
            style = argument;
        } else if (command.equals("K")) {
            line().subList(Math.min(column, line().size()), line().size()).clear();
        } else if (argument.equals("?7")) {
            wraps = command.equals("h");
        }
    }

    private void put(String character) {
        if (character.equals("\r")) {
            column = 0;
        } else if (character.equals("\n")) {
            newLine();
        } else {
            if (column == COLUMNS && wraps) {
                newLine();
            }
            column = Math.min(column, COLUMNS - 1);
            if (column < line().size()) {
                line().remove(column);
            }
            line().add(column++, new Cell(character, style));
        }
    }

    private void newLine() {
        lines.add(new ArrayList<>());
        column = 0;
    }

    public String text() {
        return lines.stream()
                .map(line -> line.stream().map(Cell::character).collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    public String svg() {
        StringBuilder svg = new StringBuilder("""
                <svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' \
                font-family='DejaVu Sans Mono, Menlo, Consolas, monospace' font-size='13' fill='#dde3ea'>
                <rect width='100%%' height='100%%' rx='6' fill='#14181f'/>
                """.formatted(COLUMNS * 8 + 24, lines.size() * 17 + 24));
        for (int row = 0; row < lines.size(); row++) {
            if (!lines.get(row).isEmpty()) {
                svg.append("<text x='12' y='%d' xml:space='preserve'>%s</text>\n"
                        .formatted(25 + row * 17, spans(lines.get(row))));
            }
        }
        return svg + "</svg>\n";
    }

    private static String spans(List<Cell> line) {
        StringBuilder spans = new StringBuilder();
        String open = "";
        for (Cell cell : line) {
            if (!cell.style().equals(open)) {
                spans.append(open.isEmpty() ? "" : "</tspan>").append("<tspan" + STYLES.get(cell.style()) + ">");
                open = cell.style();
            }
            spans.append(cell.character().replace("&", "&amp;").replace("<", "&lt;"));
        }
        return spans + "</tspan>";
    }
}
