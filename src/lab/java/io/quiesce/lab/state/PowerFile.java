package io.quiesce.lab.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** A node's {@code power.json}, which {@code shutdown} writes too. Not thread-safe: {@code LabNode} synchronizes. */
public final class PowerFile {

    private final Path file;
    private Object version = "";
    private ObjectNode content;

    public PowerFile(Path file) {
        this.file = file;
        this.content = StateFile.read(file);
    }

    /** Returns the current content. It is cached until the file changes, because the lab polls often. */
    public ObjectNode read() {
        try {
            BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
            Object present = List.of(String.valueOf(found.fileKey()), found.lastModifiedTime(), found.size());
            if (!present.equals(version)) {
                content = StateFile.read(file);
                version = present;
            }
        } catch (NoSuchFileException e) {
            content = StateFile.object();
        } catch (IOException e) {
            throw new LabException("cannot read " + file, e);
        }
        return content;
    }

    public void write(ObjectNode changed) {
        StateFile.write(file, changed);
        read();
    }
}
