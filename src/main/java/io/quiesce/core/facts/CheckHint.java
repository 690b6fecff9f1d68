package io.quiesce.core.facts;

import java.util.List;
import java.util.stream.Stream;

/** What a check may say about a result that is not OK, each in a line of its output. The names are stored. */
public enum CheckHint {
    /** The problem may pass by itself. */
    TRANSIENT("wait: yes"),
    /** Waiting cannot help. */
    PERMANENT("wait: no"),
    /** A warning must not hold up a shutdown during a power failure. */
    NOTE_ON_BATTERY("battery: note");

    private final String line;

    CheckHint(String line) {
        this.line = line;
    }

    public static List<CheckHint> among(List<String> lines) {
        return Stream.of(values())
                .filter(hint -> lines.stream().map(String::strip).anyMatch(hint.line::equals))
                .toList();
    }
}
