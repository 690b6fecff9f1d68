package io.quiesce.runbooks.folder;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The names of files in a folder, as people read them. Pure. */
final class FileNames {

    /** Suffixes of the backup and temporary copies that editors, browsers and people leave beside a file. */
    private static final List<String> COPY_SUFFIXES = List.of(
            "~", "#", ".bak", ".backup", ".old", ".orig", ".rej", ".save", ".tmp", ".temp", ".part", ".crdownload");

    private FileNames() {}

    /**
     * Reads the name from the file's URI, which preserves its bytes. {@link Path#toString} loses non-ASCII letters when
     * no locale is set, as is common for services.
     */
    static String nameOf(Path file) {
        return last(file.toUri().getPath().replaceFirst("/$", ""));
    }

    /** Returns the last part of a path. Avoids {@link Path}, which rejects names that the locale cannot encode. */
    static String last(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether the name is that of a hidden, backup or temporary file. */
    static boolean isHiddenOrCopy(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return name.startsWith(".")
                || name.startsWith("#")
                || COPY_SUFFIXES.stream().anyMatch(lower::endsWith);
    }
}
