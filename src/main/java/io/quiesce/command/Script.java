package io.quiesce.command;

import io.quiesce.basics.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A file that a step runs on a node, with the files that it uses. Immutable.
 *
 * @param name as a command names it, such as {@code scripts/db/stop.sh}
 * @param sentence its first comment line; empty if it has none
 * @param interpreter the program that runs it, then that program's options
 * @param files the text of each file by its name, the script itself first
 */
public record Script(String name, String sentence, List<String> interpreter, Map<String, String> files) {

    public Script {
        if (interpreter.isEmpty() || !files.containsKey(name)) {
            throw new IllegalArgumentException("the script %s lacks its interpreter or its text".formatted(name));
        }
        interpreter = List.copyOf(interpreter);
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** Returns all files as one text, each under its name and size. Plans store its digest, so the format must stay. */
    public String listing() {
        StringBuilder listing = new StringBuilder();
        files.forEach((file, text) -> listing.append("==> ")
                .append(file)
                .append(" (")
                .append(text.getBytes(StandardCharsets.UTF_8).length)
                .append(" bytes) <==\n")
                .append(text)
                .append('\n'));
        return listing.toString();
    }

    /** The digest of the {@link #listing}. */
    public String sha256() {
        return Sha256.of(listing());
    }

    @Override
    public String toString() {
        return name;
    }
}
