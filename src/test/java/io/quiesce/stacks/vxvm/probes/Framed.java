package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.ScriptedCommandRunner;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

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

    /** Changes the text of a part, if there is one. */
    public Framed rewrite(String name, UnaryOperator<String> change) {
        if (!parts.containsKey(name)) {
            return this;
        }
        String[] part = parts.get(name).split("[ \n]", 3);
        return part(name, Integer.parseInt(part[1]), change.apply(part[2].replaceAll("(?m)^\\|", "")));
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
