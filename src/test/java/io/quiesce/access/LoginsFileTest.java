package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginsFileTest {

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void name() {
        file = folder.resolve("new-logins");
    }

    @Test
    void onlyTheOwnerCanReadTheLoginsFile() throws IOException {
        PrintStream out = LoginsFile.orTerminal(file);
        out.println("password  1");
        out.println("für admin");

        assertThat(file).hasContent("password  1\nfür admin\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aStartWithoutNewLoginsKeepsTheFile() throws IOException {
        Files.writeString(file, "not read yet");

        LoginsFile.orTerminal(file).flush();

        assertThat(file).hasContent("not read yet");
    }

    @Test
    void newLoginsReplaceAWorldReadableFileByAPrivateOne() throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r--r--")));
        Files.writeString(file, "outdated");

        LoginsFile.orTerminal(file).print("new");

        assertThat(file).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    /** Otherwise the start would go on with a password that nobody has ever seen. */
    @Test
    void aFileThatCannotBeWrittenEndsTheStart() {
        PrintStream out = LoginsFile.orTerminal(folder.resolve("missing/new-logins"));

        assertThatThrownBy(() -> out.println("password")).hasMessageContaining("missing/new-logins");
    }
}
