package io.quiesce.core.command;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/** A file that a step runs on a node, with the files that it uses. Immutable. */
public final class Script {

    private final String name;
    private final String sentence;
    private final List<String> interpreter;
    private final Map<String, String> files;

    /** Cached, because the gate compares the digests of all scripts of a runbook before each command. */
    private volatile @Nullable String sha256;

    public Script(String name, String sentence, List<String> interpreter, Map<String, String> files) {
        if (interpreter.isEmpty() || !files.containsKey(name)) {
            throw new IllegalArgumentException("the script %s lacks its interpreter or its text".formatted(name));
        }
        this.name = name;
        this.sentence = sentence;
        this.interpreter = List.copyOf(interpreter);
        this.files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }

    /** As a command names it, such as {@code scripts/db/stop.sh}. */
    public String name() {
        return name;
    }

    /** Its first comment line; empty if it has none. */
    public String sentence() {
        return sentence;
    }

    /** The program that runs it, then that program's options. */
    public List<String> interpreter() {
        return interpreter;
    }

    /** The text of each file by its name, the script itself first. */
    public Map<String, String> files() {
        return files;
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
        String digest = sha256;
        if (digest == null) {
            digest = DigestUtils.sha256Hex(listing());
            sha256 = digest;
        }
        return digest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Script script
                && name.equals(script.name)
                && sentence.equals(script.sentence)
                && interpreter.equals(script.interpreter)
                && files.equals(script.files);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
