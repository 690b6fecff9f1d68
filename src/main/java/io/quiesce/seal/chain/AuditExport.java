package io.quiesce.seal.chain;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** An export, as a zip archive or unpacked in a folder. Nothing is unpacked, and no link is followed. */
public final class AuditExport implements SealedFiles, Closeable {

    private static final Set<String> FOLDERS = Set.of("seals/", "events/", "records/");

    private final Path path;
    private final @Nullable ZipFile zip;

    public AuditExport(Path path) throws IOException {
        this.path = path.toRealPath();
        this.zip = Files.isDirectory(path) ? null : new ZipFile(path.toFile());
    }

    @Override
    public List<String> names() throws IOException {
        if (zip != null) {
            return withoutFolders(zip.stream().map(ZipEntry::getName));
        }
        try (Stream<Path> files = Files.walk(path, 2)) {
            return withoutFolders(files.skip(1).map(this::nameOf));
        }
    }

    private static List<String> withoutFolders(Stream<String> names) {
        return names.filter(name -> !FOLDERS.contains(name)).toList();
    }

    /** Marks all but plain files as {@code ls -F} would, so that no seal covers their names. */
    private String nameOf(Path file) {
        String name =
                path.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return name;
        }
        return name + (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? "/" : "@");
    }

    @Override
    public InputStream open(String name) throws IOException {
        return zip == null ? Files.newInputStream(path.resolve(name)) : zip.getInputStream(zip.getEntry(name));
    }

    @Override
    public void close() throws IOException {
        if (zip != null) {
            zip.close();
        }
    }
}
