package io.quiesce.story.vxvm;

import static io.quiesce.run.reload.InventoryOnDisk.write;
import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.run.reload.InventoryPoll;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The stack's own steps send the inventory's lines for applications, and quote what hosts print. */
@DirtiesContext
class VxvmSecretStoriesIT extends Story<ScriptedVxvm> {

    private static final String LEAVE = "vxvm-clean-leave";
    private static final Map<String, Object> NODE = Map.of("node", "vb-2");
    private static final String PRINTED = "zq-printed-back";

    @TempDir
    static Path folder;

    @Autowired
    private InventoryPoll poll;

    VxvmSecretStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @DynamicPropertySource
    static void inventory(DynamicPropertyRegistry properties) throws IOException {
        Path file = write(folder.resolve("inventory.yml"), shared());
        properties.add("quiesce.inventory", file::toString);
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:secrets;DB_CLOSE_DELAY=-1");
    }

    private static String shared() throws IOException {
        return Files.readString(Path.of("src/test/resources/story/inventory.yml"));
    }

    @BeforeEach
    void restoreTheFile() throws IOException {
        save(shared());
        SecretMask.KNOWN.add(PRINTED);
    }

    private void save(String inventory) {
        write(folder.resolve("inventory.yml"), inventory);
        poll.poll();
        poll.poll();
    }

    private void giveAMissingSecretTo(String line) throws IOException {
        save(shared().replace(line, line + " $QUIESCE_SECRET_DB")
                .replace("      stack: vxvm\n", "      stack: vxvm\n      secrets: { db: { file: none } }\n"));
    }

    private void assertBlocked(String runbook) {
        start(runbook, NODE).findings().assertBlocks(HostCode.SECRET_UNAVAILABLE, "DB", List.of("batch"), ANY);
    }

    @Test
    void theSecretOfAHaltBlocksALeave() throws IOException {
        giveAMissingSecretTo("batch stop");

        assertBlocked(LEAVE);
    }

    @Test
    void theSecretOfAStartBlocksARebootBeforeAnythingIsHalted() throws IOException {
        giveAMissingSecretTo("batch start");

        assertBlocked("vxvm-reboot-node");
    }

    @Test
    void theSecretOfAStartBlocksTheRejoinAndNotTheLeave() throws IOException {
        giveAMissingSecretTo("batch start");

        start(LEAVE, NODE).approve().endsAt("End_NodeHasLeftCleanly");

        assertBlocked("vxvm-rejoin");
    }

    @Test
    void aFailureQuotesNoSecret() {
        hosts.on("batch stop", (node, line) -> new Exited(1, Output.of("no login with " + PRINTED), Output.EMPTY));

        StoryRun.Question failure = start(LEAVE, NODE).approve().failsAt("Task_HaltOtherApplications");

        assertThat(failure.shows("failure").toString())
                .contains("no login with [masked]")
                .doesNotContain(PRINTED);
    }

    @Test
    void anIncidentQuotesNoSecret() {
        hosts.on("batch stop", (node, line) -> {
            throw new NumberFormatException("for " + PRINTED);
        });
        String problems = "select problem from work where root_id = ? and state = 'STUCK'";

        StoryRun run = start(LEAVE, NODE).approve();

        run.until("an incident", () -> !run.column(problems).isEmpty());
        assertThat(run.column(problems)).containsExactly("for [masked]");
        assertThat(run.column("select incident_msg_ from act_hi_incident where root_proc_inst_id_ = ?"))
                .as("those of the calling processes have no message")
                .containsOnly("for [masked]", null);
    }
}
