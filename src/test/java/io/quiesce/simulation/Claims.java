package io.quiesce.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A set of names that the JVMs of one search share, as files in a folder. Whoever adds a case first plays it. */
record Claims(Path folder) {

    /** Returns whether the name is new. */
    boolean add(String name) {
        try {
            return Files.createDirectories(folder)
                    .resolve(name.replace('/', '~'))
                    .toFile()
                    .createNewFile();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> all() {
        String[] names = Objects.requireNonNullElse(folder.toFile().list(), new String[0]);
        return Stream.of(names).map(name -> name.replace('~', '/')).sorted().toList();
    }
}
