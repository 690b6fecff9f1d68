package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateFilesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:async:./data/quiesce;DB_CLOSE_ON_EXIT=FALSE, ./data/quiesce.mv.db",
        "jdbc:h2:/var/lib/quiesce/db, /var/lib/quiesce/db.mv.db",
        "jdbc:h2:file:db, db.mv.db"
    })
    void knowsTheFileOfADatabase(String url, Path file) {
        assertThat(PrivateFiles.databaseFile(url)).contains(file);
    }

    @Test
    void knowsTheHomeFolder() {
        assertThat(PrivateFiles.databaseFile("jdbc:h2:~/db"))
                .contains(Path.of(System.getProperty("user.home"), "db.mv.db"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:h2:mem:x", "jdbc:h2:tcp://db/x", "jdbc:postgresql://db/quiesce", ""})
    void findsNoFileOfADatabaseElsewhere(String url) {
        assertThat(PrivateFiles.databaseFile(url)).isEmpty();
    }

    @Test
    void aNewDatabaseIsReadByItsOwnerOnly() throws IOException, SQLException {
        Path database = folder.resolve("data/quiesce.mv.db");

        PrivateFiles.createOrRestrict(database);
        try (Connection h2 = DriverManager.getConnection("jdbc:h2:async:" + folder.resolve("data/quiesce"), "sa", "")) {
            h2.createStatement().execute("create table t (n int)");
        }

        assertThat(rightsOf(database)).isEqualTo("rw-------");
        assertThat(rightsOf(folder.resolve("data"))).isEqualTo("rwx------");
        assertThat(database).isNotEmptyFile();
    }

    @Test
    void anOldFolderIsMendedButNotWhatTheLabKeepsInIt() throws IOException {
        Path database = Files.writeString(folder.resolve("quiesce.mv.db"), "");
        Path program =
                Files.writeString(Files.createDirectory(folder.resolve("lab")).resolve("ls"), "");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(database, PosixFilePermissions.fromString("rw-r--r--"));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));

        PrivateFiles.restrictFolder(folder);

        assertThat(rightsOf(folder)).isEqualTo("rwx------");
        assertThat(rightsOf(database)).isEqualTo("rw-------");
        assertThat(rightsOf(program)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void aDatabaseInAFolderOfOthersLeavesTheFolderAlone() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

        PrivateFiles.createOrRestrict(folder.resolve("db.mv.db"));

        assertThat(rightsOf(folder)).isEqualTo("rwxrwxrwx");
    }

    /** A zip file system has no POSIX permissions, like some file systems on Windows. */
    @Test
    void aFileSystemWithoutRightsSaysSo() throws IOException {
        try (FileSystem archive = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            Path database = Files.writeString(archive.getPath("/quiesce.mv.db"), "");

            assertThatThrownBy(() -> PrivateFiles.createOrRestrict(database))
                    .isInstanceOf(UnsupportedOperationException.class);
        }
    }

    private static String rightsOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
