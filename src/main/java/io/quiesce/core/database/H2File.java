package io.quiesce.core.database;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.h2.store.fs.FileUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * The H2 file of a server, before its connection pool opens it.
 *
 * <p>H2 commits each statement of a migration by itself, so an interrupted one could be neither repeated nor undone.
 * Therefore a copy is migrated, compacted and then renamed. A kill leaves either the old file or the new one.
 */
public final class H2File {

    /** The groups are the driver with its schemes, the path without the suffix, and the settings. */
    private static final Pattern URL =
            Pattern.compile("(jdbc:h2:durable:(?:(?:async|nio|file):)*)(?![a-zA-Z]{2,}:)([^;]+)(.*)");

    private static final String SUFFIX = ".mv.db";
    private static final long SLACK_BYTES = 100L << 20;

    private static final Logger log = LoggerFactory.getLogger(H2File.class);

    private final Path file;
    private final Function<Path, DataSource> databaseAt;

    private H2File(Path file, Function<Path, DataSource> databaseAt) {
        this.file = file;
        this.databaseAt = databaseAt;
    }

    /** Returns empty unless the address names an H2 file on a disk of this machine. */
    public static Optional<H2File> at(JdbcConnectionDetails address) {
        Matcher url = URL.matcher(address.getJdbcUrl());
        if (!url.matches()) {
            return Optional.empty();
        }
        return Optional.of(new H2File(
                Path.of(FileUtils.toRealPath(url.group(2) + SUFFIX)),
                path -> new SimpleDriverDataSource(
                        new RecoveringDriver(),
                        url.group(1) + path.toString().replaceFirst("\\.mv\\.db$", "") + url.group(3),
                        Objects.toString(address.getUsername(), ""),
                        Objects.toString(address.getPassword(), ""))));
    }

    /** Names the file whose existence says that this database has been copied to another. */
    public static Path markOfCopy(Path database) throws IOException {
        return Path.of(database.toRealPath() + ".copied");
    }

    /**
     * Brings the file to the format of this release, and shrinks it if most of it is unused.
     *
     * @param check may refuse the database before anything is changed
     * @param then runs while the file is still open, so that the pool need not open it a second time
     * @throws UnusableDatabaseException if the file was copied to PostgreSQL, or cannot be upgraded
     */
    public void prepare(Configuration migrations, Consumer<DataSource> check, Runnable then) {
        try {
            requireNotCopied();
            DataSource database = databaseAt.apply(file);
            try (Connection open = database.getConnection()) {
                check.accept(database);
                Flyway flyway = flywayOn(database, migrations);
                boolean isOutdated = flyway.info().pending().length > 0;
                if (!needsCopy(isOutdated, H2Space.usageOf(open))) {
                    // only validates
                    flyway.migrate();
                    then.run();
                    return;
                }
                execute(open, "shutdown");
            }
            replaceByCopy(migrations);
            then.run();
        } catch (IOException e) {
            throw new UnusableDatabaseException("%s could not be upgraded: %s".formatted(file, e));
        } catch (SQLException e) {
            throw new UnusableDatabaseException("%s cannot be used: %s".formatted(file, e.getMessage()));
        }
    }

    private void requireNotCopied() throws IOException {
        if (Files.exists(file) && Files.exists(markOfCopy(file))) {
            throw new UnusableDatabaseException(
                    "%s was copied to PostgreSQL, so its runs would be carried out a second time. Set spring.datasource.url to the copy. Only if the copy was never used, delete %s."
                            .formatted(file, markOfCopy(file)));
        }
    }

    private boolean needsCopy(boolean isOutdated, H2Space.Usage usage) throws IOException {
        if (!isOutdated && usage.fileBytes() <= 3 * usage.dataBytes() + SLACK_BYTES) {
            return false;
        }
        // the copy, the tables that a migration writes anew, and the compacted file
        long needed = usage.fileBytes() + 2 * usage.dataBytes();
        FileSystemUtils.deleteRecursively(folder());
        long free = Files.getFileStore(file).getUsableSpace();
        if (free >= needed) {
            return true;
        }
        String lack = "%s needs %d MiB of free space beside it, and there are %d MiB. Free some space, and start again."
                .formatted(file, (needed >> 20) + 1, free >> 20);
        if (isOutdated) {
            throw new UnusableDatabaseException("The upgrade of " + lack);
        }
        log.warn("To shrink, {}", lack);
        return false;
    }

    private Path folder() {
        return Path.of(file + ".upgrade");
    }

    /** Reads through the locked channel: closing any other one would release the lock. */
    private void replaceByCopy(Configuration migrations) throws IOException, SQLException {
        try (FileChannel original = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            if (original.tryLock() == null) {
                throw new UnusableDatabaseException(file + " is in use. Stop the other server first.");
            }
            log.info("Preparing the database in a copy of {}, which has {} MiB", file, original.size() >> 20);
            Path copy = folder().resolve(file.getFileName());
            try {
                Files.createDirectory(
                        folder(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
                Files.copy(Channels.newInputStream(original), copy);
                migrateAndCompact(databaseAt.apply(copy), migrations);
                Files.setPosixFilePermissions(copy, Files.getPosixFilePermissions(file));
                force(copy);
                Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
                // or a power cut could bring the old file back, without the commits that follow
                force(file.resolveSibling("."));
            } finally {
                FileSystemUtils.deleteRecursively(folder());
            }
        }
    }

    private void migrateAndCompact(DataSource copy, Configuration migrations) throws SQLException {
        Map<String, Long> rows;
        try (Connection open = copy.getConnection()) {
            flywayOn(copy, migrations).migrate();
            rows = countRows(open);
            execute(open, "shutdown compact");
        }
        try (Connection open = copy.getConnection()) {
            if (!rows.equals(countRows(open))) {
                throw new UnusableDatabaseException("The copy of %s has lost rows, and was discarded.".formatted(file));
            }
            execute(open, "shutdown");
        }
    }

    private static Map<String, Long> countRows(Connection connection) {
        return new SqlClient(JdbcClient.create(new SingleConnectionDataSource(connection, true)))
                .sql(
                        "select table_name, row_count_estimate from information_schema.tables where table_schema = current_schema")
                .toMap(String.class, Long.class);
    }

    private static Flyway flywayOn(DataSource database, Configuration migrations) {
        return Flyway.configure().configuration(migrations).dataSource(database).load();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
