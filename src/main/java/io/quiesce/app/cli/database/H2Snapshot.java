package io.quiesce.app.cli.database;

import io.quiesce.app.cli.CliException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.util.FileSystemUtils;

/**
 * A private, temporary copy of an H2 file, because H2 writes to any file that it opens. The original is only read. It
 * stays locked until {@link #close}, so that no server starts on it meanwhile.
 */
final class H2Snapshot implements AutoCloseable {

    private final Path original;
    private final Path temporary;
    private final FileChannel locked;
    private @Nullable Path folder;
    private @Nullable Connection session;

    H2Snapshot(Path original, Path temporary) throws IOException {
        this.original = original;
        this.temporary = temporary;
        locked = FileChannel.open(original, StandardOpenOption.READ);
        if (locked.tryLock(0, Long.MAX_VALUE, true) == null) {
            locked.close();
            throw CliException.fault(original + " is in use. Stop the server first.");
        }
    }

    /** Makes the copy, and migrates it to the format of this release. Its queries stream their rows. */
    Tables open(String user, String password, Migrations migrations) throws IOException, SQLException {
        String url = "jdbc:h2:%s;TRACE_LEVEL_FILE=0;MAX_COMPACT_TIME=0;DB_CLOSE_ON_EXIT=FALSE"
                .formatted(copyFile().resolveSibling("copy"));
        DataSource database = new DriverManagerDataSource(url, user, password);
        try {
            session = database.getConnection();
        } catch (SQLException e) {
            throw CliException.fault("%s cannot be opened as an H2 database: %s".formatted(original, e.getMessage()));
        }
        Tables tables = new Tables(session);
        if (!tables.names().containsAll(List.of("command", "lease"))) {
            throw CliException.fault(original + " is not a Quiesce database: its tables are missing.");
        }
        migrations.applyTo(database);
        tables.jdbc().sql("set lazy_query_execution true").update();
        return tables;
    }

    /** Reads through the locked channel: closing any other one would release the lock. */
    private Path copyFile() throws IOException {
        if (Files.getFileStore(temporary).getUsableSpace() < locked.size()) {
            throw CliException.fault("%s has no room for a copy of %d MiB. Name another folder in TMPDIR."
                    .formatted(temporary, locked.size() >> 20));
        }
        folder = Files.createTempDirectory(temporary, "quiesce-copy").toAbsolutePath();
        Path file = folder.resolve("copy.mv.db");
        // for Ctrl-C
        folder.toFile().deleteOnExit();
        file.toFile().deleteOnExit();
        Files.copy(Channels.newInputStream(locked), file);
        return file;
    }

    @Override
    public void close() throws IOException {
        JdbcUtils.closeConnection(session);
        if (folder != null) {
            FileSystemUtils.deleteRecursively(folder.toFile());
        }
        locked.close();
    }
}
