package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A piece of a node's state: pretty-printed JSON that a person can read, replaced as a whole. */
public final class StateFile {

    public static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private StateFile() {}

    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** The object in a file; an absent file is an empty object. */
    public static ObjectNode read(Path file) {
        if (readAny(file) instanceof ObjectNode object) {
            return object;
        }
        throw new LabException(file + " must hold a JSON object");
    }

    /** As {@link #read}, for a file that may hold an array. */
    public static JsonNode readAny(Path file) {
        try {
            return Files.exists(file) ? JSON.readTree(file.toFile()) : object();
        } catch (IOException e) {
            throw new LabException("cannot read " + file, e);
        }
    }

    public static void write(Path file, JsonNode content) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(fresh, JSON.writeValueAsString(content) + "\n");
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new LabException("cannot write " + file, e);
        }
    }

    /** Appends one object as one line, in a single write. */
    public static void appendLine(Path file, JsonNode content) {
        byte[] line = (content + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            Files.write(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new LabException("cannot write " + file, e);
        }
    }

    public static void clear(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new LabException("cannot clear " + file, e);
        }
    }

    /** Reads one JSON object per line. Skips unparsable lines, such as a last line that a crash cut off. */
    public static List<ObjectNode> readLines(Path file) {
        List<ObjectNode> read = new ArrayList<>();
        if (!Files.exists(file)) {
            return read;
        }
        try {
            for (String line : Files.readAllLines(file)) {
                if (parse(line) instanceof ObjectNode object) {
                    read.add(object);
                }
            }
        } catch (IOException e) {
            throw new LabException("cannot read " + file, e);
        }
        return read;
    }

    private static @Nullable JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException cutOff) {
            return null;
        }
    }
}
