package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.FileKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunbookFilesTest {

    @TempDir
    Path folder;

    @Test
    void areReadThoughOneOfThemCannotBe() throws IOException {
        Files.writeString(folder.resolve("good.bpmn"), "<ü/>");
        Files.write(folder.resolve("latin.bpmn"), "<ü/>".getBytes(StandardCharsets.ISO_8859_1));
        Files.createSymbolicLink(folder.resolve("gone.bpmn"), folder.resolve("nowhere"));
        Files.writeString(folder.resolve("README.md"), "");

        RunbookFiles files = RunbookFiles.read(folder, "processes", FileKind.DIAGRAM);

        assertThat(files.texts()).containsOnlyKeys("good.bpmn");
        assertThat(files.faults())
                .extracting(FolderRefusal::what)
                .containsExactly(
                        "The file gone.bpmn in %s is not deployed".formatted(folder),
                        "The file latin.bpmn in %s is not deployed".formatted(folder));
    }
}
