package io.quiesce.runbooks.folder;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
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
        String address = file.toUri().getRawPath();
        return decoded(last(address.endsWith("/") ? address.substring(0, address.length() - 1) : address));
    }

    /** Reads the escaped bytes as UTF-8, or as Latin-1 if they are not valid UTF-8. */
    private static String decoded(String escapedName) {
        // Latin-1 has one character for each byte, so it loses none; a plus sign stands for itself in a path
        String latin = URLDecoder.decode(escapedName.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
        ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(latin);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException notUtf8) {
            return latin;
        }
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
