package io.quiesce.inventory.yaml;

import static io.quiesce.run.reload.InventoryOnDisk.bmc;
import static io.quiesce.run.reload.InventoryOnDisk.cluster;
import static io.quiesce.run.reload.InventoryOnDisk.text;
import static io.quiesce.run.reload.InventoryOnDisk.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedInventoryTest {

    private static final String ONE = text(cluster("web", "hosts", "a:2201"));
    private static final String TWO = text(cluster("web", "hosts", "a:2201", "b:2202"));
    private static final String THREE = text(cluster("web", "hosts", "a:2201", "b:2202", "c:2203"));

    @TempDir
    Path folder;

    private Path file;
    private WatchedInventory watched;

    @BeforeEach
    void watchTwoNodes() {
        file = write(folder.resolve("inventory.yml"), TWO);
        watched = new WatchedInventory(file, Stacks.KNOWN);
    }

    private void poll(int times) {
        for (int i = 0; i < times; i++) {
            watched.poll();
        }
    }

    private List<String> nodes() {
        return watched.lastGood().inventory().require("web").nodeNames();
    }

    private String faultAfterPolls() {
        poll(2);
        assertThat(nodes()).containsExactly("a", "b");
        return watched.refusal().orElseThrow().faults().get(0).value();
    }

    @Test
    void aFileThatIsStillBeingWrittenIsNeitherTakenNorRefused() {
        for (String part : List.of("", ONE, THREE)) {
            write(file, part);
            watched.poll();

            assertThat(nodes()).containsExactly("a", "b");
            assertThat(watched.refusal()).isEmpty();
        }
        watched.poll();

        assertThat(nodes()).containsExactly("a", "b", "c");
    }

    @Test
    void aFaultyFileIsRefusedAsAWholeUntilItIsCorrected() throws IOException {
        write(file, THREE + cluster("db", "hosts", "d:2201"));
        assertThat(faultAfterPolls()).isEqualTo("127.0.0.1 port 2201");
        write(file, "");
        assertThat(faultAfterPolls()).isEqualTo("an empty file");
        Files.delete(file);
        assertThat(faultAfterPolls()).isEqualTo("no such file");

        write(file, TWO);
        poll(2);

        assertThat(watched.refusal()).isEmpty();
    }

    @Test
    void aFileThatIsCutOffInALineIsRefusedAlthoughItIsValid() {
        write(file, TWO.substring(0, TWO.length() - "02\n".length()));
        assertThat(faultAfterPolls()).isEqualTo("cut off in the middle of a line");

        write(file, ONE.stripTrailing());
        poll(2);

        assertThat(nodes()).containsExactly("a");
    }

    @Test
    void followsARenameAndANewTargetOfALink() throws IOException {
        Path target = folder.resolve("target.yml");
        for (String text : List.of(ONE, THREE)) {
            target = write(target.resolveSibling("next-" + target.getFileName()), text);
            Files.move(Files.createSymbolicLink(folder.resolve("link"), target), file, StandardCopyOption.ATOMIC_MOVE);
            poll(2);

            assertThat(watched.lastGood().text()).isEqualTo(text);
        }
    }

    @Test
    void anUnchangedTextIsReadAgainForTheFilesThatItNames() {
        write(file, THREE + bmc("later"));
        assertThat(faultAfterPolls()).contains("later");

        write(folder.resolve("later"), "");
        poll(WatchedInventory.POLLS_PER_PARSE + 1);

        assertThat(nodes()).containsExactly("a", "b", "c");
    }

    @Test
    void anUnchangedFileStaysTheSameVersion() {
        InventoryVersion first = watched.lastGood();

        poll(2 * WatchedInventory.POLLS_PER_PARSE);

        assertThat(watched.lastGood()).isSameAs(first);
    }
}
