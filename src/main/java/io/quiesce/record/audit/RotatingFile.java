package io.quiesce.record.audit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * A file of lines that only its owner can read. A full file becomes {@code NAME.1}, the former {@code NAME.1} becomes
 * {@code NAME.2}, and so on. Each line opens the file anew, so logrotate may move it too.
 *
 * @param kept how many full files stay
 */
record RotatingFile(Path path, long maxBytes, int kept) {

    void append(String line) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
        Path folder = path.toAbsolutePath().getParent();
        if (folder != null && !Files.exists(folder)) {
            Files.createDirectories(folder, mode("rwx------"));
        }
        if (Files.isRegularFile(path) && !Files.isSymbolicLink(path) && Files.size(path) + bytes.limit() > maxBytes) {
            rotate();
        }
        try (SeekableByteChannel file = Files.newByteChannel(
                path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), mode("rw-------"))) {
            appendWhole(file, bytes);
        }
    }

    /** A full disk must not leave half a line, to which the next one would be joined. */
    private static void appendWhole(SeekableByteChannel file, ByteBuffer bytes) throws IOException {
        try {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        } catch (IOException failed) {
            if (bytes.position() > 0) {
                file.truncate(file.size() - bytes.position());
            }
            throw failed;
        }
    }

    /** Stops at the first free name, so that repeated attempts do not push the old files out. */
    private void rotate() throws IOException {
        int free = 1;
        while (free < kept && Files.exists(aged(free))) {
            free++;
        }
        for (int age = free; age > 0; age--) {
            Files.move(aged(age - 1), aged(age), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path aged(int age) {
        return age == 0 ? path : Path.of(path + "." + age);
    }

    private FileAttribute<?>[] mode(String rights) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))}
                : new FileAttribute<?>[0];
    }
}
