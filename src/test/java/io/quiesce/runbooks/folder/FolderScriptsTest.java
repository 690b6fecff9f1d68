package io.quiesce.runbooks.folder;

import static io.quiesce.runbooks.folder.Xml.call;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.Limit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderScriptsTest {

    private static final Map<String, String> SHIPPED =
            Map.of("scripts/db/stop.sh", "# uses: lib.sh", "scripts/db/lib.sh", "shipped", "scripts/other.sh", "true");

    @TempDir
    Path folder;

    @BeforeEach
    void drawARunbook() throws IOException {
        String body = call("Call", "run-command", in("nodes", "all") + in("command", "scripts/db/stop.sh"));
        for (Map.Entry<String, String> file :
                Xml.runbook(body + flows("Lease", "Call", "End")).entrySet()) {
            write(file.getKey(), file.getValue());
        }
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private FolderRunbooks found() throws IOException {
        return FolderRunbooks.of(FolderFiles.readAll(folder), Shipped.DIAGRAMS, Shipped.FORMS, SHIPPED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripts/db/lib.sh", "processes/scripts/db/lib.sh"})
    void aFileInTheFolderReplacesTheShippedOneAndCountsAsAChange(String path) throws IOException {
        write(path, "mine");
        write(path + "~", "backup");
        write("scripts/notes.bin", "x".repeat(Limit.SCRIPT_BYTES.max() + 1));

        FolderRunbook runbook = found().runbooks().get(0);

        assertThat(runbook.runbook().resources())
                .containsEntry("processes/scripts/db/stop.sh", "# uses: lib.sh")
                .containsEntry("processes/scripts/db/lib.sh", "mine")
                .doesNotContainKey("processes/scripts/other.sh");
        assertThat(runbook.files())
                .containsEntry("processes/scripts/db/lib.sh", "mine")
                .hasSize(3);
        assertThat(Shipped.broken(runbook.runbook().resources())).isEmpty();
        assertThat(found().faults()).isEmpty();
    }

    @Test
    void anUnreadableCopyIsNotReplacedByTheShippedFile() throws IOException {
        Files.write(write("scripts/db/lib.sh", ""), new byte[] {'#', ' ', (byte) 0xE9});

        assertRefused("Save it as UTF-8");
    }

    @Test
    void aLinkMustNotLeadOutOfTheFolder(@TempDir Path elsewhere) throws IOException {
        Files.createDirectories(folder.resolve("scripts/db"));
        Files.createSymbolicLink(
                folder.resolve("scripts/db/lib.sh"), Files.writeString(elsewhere.resolve("key"), "secret"));

        assertRefused("leads out of the folder");
    }

    @Test
    void aScriptMustNotLieInBothPlaces() throws IOException {
        write("scripts/db/lib.sh", "one");
        write("processes/scripts/db/lib.sh", "other");

        assertRefused("twice");
    }

    @Test
    void anEditedScriptThatTakesNoEffectIsReported() throws IOException {
        write("scripts/other.sh", "false");

        assertThat(found().runbooks()).hasSize(1);
        assertThat(found().faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.what()).contains("scripts/other.sh"));
    }

    private void assertRefused(String why) throws IOException {
        assertThat(found().runbooks()).isEmpty();
        assertThat(found().faults())
                .flatExtracting(FolderRefusal::why)
                .singleElement()
                .asString()
                .contains("scripts/db/lib.sh", why);
    }
}
