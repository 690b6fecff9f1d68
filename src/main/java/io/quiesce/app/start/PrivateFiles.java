package io.quiesce.app.start;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps the other users of the host out of the database file, which holds the people's passwords as hashes.
 *
 * <p>Only the folder {@code data} is ours as a whole. A database may also lie in a folder that others use, such as
 * {@code /tmp}. That folder stays as it is.
 */
final class PrivateFiles implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger(PrivateFiles.class);

    /** The folder of Quiesce, relative to the working directory. */
    private static final Path OURS = Path.of("data");

    private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");

    /** Captures the path that follows the schemes in an H2 file URL. A single letter is a Windows drive. */
    private static final Pattern H2_FILE =
            Pattern.compile("(?i:jdbc:h2:)(?!(?i:mem|tcp|ssl|zip):)(?:[a-zA-Z]{2,}:)*(?<path>[^;]+).*");

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        Optional<Path> database = databaseFile(context.getEnvironment().getProperty("spring.datasource.url", ""));
        try {
            if (database.isPresent()) {
                createOrRestrict(database.get());
                if (OURS.equals(database.get().normalize().getParent())) {
                    restrictFolder(OURS);
                }
            }
        } catch (IOException | UnsupportedOperationException e) {
            String reason = e instanceof UnsupportedOperationException ? "this file system has none" : e.toString();
            log.warn(
                    "Other users of this machine may read the database, because its permissions cannot be set: {}",
                    reason);
        }
    }

    /** Returns the H2 database file for this JDBC URL; empty if the URL names no local H2 file. */
    static Optional<Path> databaseFile(String url) {
        Matcher file = H2_FILE.matcher(url);
        if (!file.matches()) {
            return Optional.empty();
        }
        String home = Matcher.quoteReplacement(System.getProperty("user.home"));
        return Optional.of(Path.of(file.group("path").replaceFirst("^~", home) + ".mv.db"));
    }

    /** Creates or restricts the file, which H2 would let everybody read. H2 treats an empty file as a new database. */
    static void createOrRestrict(Path database) throws IOException {
        Path folder = database.toAbsolutePath().getParent();
        if (folder != null && !Files.exists(folder)) {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OF_OWNER));
        }
        try {
            Files.createFile(
                    database, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (FileAlreadyExistsException e) {
            restrictToOwner(database);
        }
    }

    static void restrictFolder(Path folder) throws IOException {
        restrictToOwner(folder);
        try (Stream<Path> inside = Files.list(folder)) {
            for (Path file : inside.toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    restrictToOwner(file);
                }
            }
        }
    }

    private static void restrictToOwner(Path path) throws IOException {
        Set<PosixFilePermission> rights = EnumSet.copyOf(OF_OWNER);
        rights.retainAll(Files.getPosixFilePermissions(path));
        if (!rights.equals(Files.getPosixFilePermissions(path))) {
            Files.setPosixFilePermissions(path, rights);
        }
    }
}
