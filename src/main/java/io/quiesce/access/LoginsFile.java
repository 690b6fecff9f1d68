package io.quiesce.access;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the new passwords that startup prints when there is no terminal. A service prints to the journal, which many
 * people read and which is forwarded to other systems.
 *
 * <p>The file is created at the first write. Only the user of Quiesce and root can read it.
 */
public final class LoginsFile extends OutputStream {

    private static final Logger log = LoggerFactory.getLogger(LoginsFile.class);

    private final Path file;
    private boolean begun;

    private LoginsFile(Path file) {
        this.file = file;
    }

    /** Returns a stream to the file, or standard output if {@code file} is null. */
    public static PrintStream orTerminal(@Nullable Path file) {
        return file == null ? System.out : new PrintStream(new LoginsFile(file), false, StandardCharsets.UTF_8);
    }

    @Override
    public void write(int letter) {
        write(new byte[] {(byte) letter}, 0, 1);
    }

    /**
     * @throws UncheckedIOException if the write fails, which aborts the startup. A print stream would swallow an {@link
     *     IOException}, and the password would be lost
     */
    @Override
    public void write(byte[] text, int from, int length) {
        try {
            if (!begun) {
                begin();
            }
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
                out.write(text, from, length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "A new password cannot be written to %s, which quiesce.logins-file names".formatted(file), e);
        }
    }

    /** Replaces the file of an earlier startup. Its content is outdated, and others may be able to read it. */
    private void begin() throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        begun = true;
        log.info("There is a new password. It is in {}", file);
    }
}
