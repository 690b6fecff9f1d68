package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.ScriptedCommandRunner;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the raw output of a probe: each part has a header with its exit code, and a bar before each line. */
public final class Framed {

    private final Map<String, String> parts = new LinkedHashMap<>();

    public Framed part(String name, String text) {
        return part(name, 0, text);
    }

    /**
     * Adds a part or replaces it.
     *
     * @param name the part's name; a second word tells parts of the same name apart
     */
    public Framed part(String name, int code, String text) {
        StringBuilder framed = new StringBuilder("@" + name.split(" ", 2)[0])
                .append(' ')
                .append(code)
                .append('\n');
        text.stripTrailing()
                .lines()
                .forEach(line -> framed.append('|').append(line).append('\n'));
        parts.put(name, framed.toString());
        return this;
    }

    Framed without(String... names) {
        for (String name : names) {
            parts.remove(name);
        }
        return this;
    }

    public String text() {
        return String.join("", parts.values()) + "@end 0\n";
    }

    public ScriptedCommandRunner runner() {
        return new ScriptedCommandRunner().when(".*").prints(text());
    }
}
