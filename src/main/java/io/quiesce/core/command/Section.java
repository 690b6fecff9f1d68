package io.quiesce.core.command;

import java.util.List;

/**
 * One probe's part of {@link Sections}: its exit code and what it printed on both streams.
 */
public record Section(String name, int code, List<String> lines) {
    public boolean ok() {
        return code == 0;
    }

    /** 137: {@code timeout -s KILL} ended it. */
    public boolean killed() {
        return code == 137;
    }

    public boolean notInstalled() {
        return code == 127;
    }

    public String text() {
        return String.join("\n", lines);
    }

    public String firstLine() {
        return lines.isEmpty() ? "" : lines.get(0).strip();
    }
}
