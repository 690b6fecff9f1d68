package io.quiesce.story.vxvm;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The stack's own steps send the inventory's lines for applications, and quote what hosts print. */
@Tag(Part.STORIES)
class VxvmSecretStoriesIT extends Story<ScriptedVxvm> {

    private static final String LEAVE = "vxvm-clean-leave";
    private static final Map<String, Object> NODE = Map.of("node", "vb-2");
    private static final String PRINTED = "zq-printed-back";

    VxvmSecretStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @BeforeEach
    void knowTheSecret() {
        SecretMask.KNOWN.add(PRINTED);
    }

    private void giveAMissingSecretTo(String line) {
        saveInventory(inventory()
                .replace(line, line + " $QUIESCE_SECRET_DB")
                .replace("      stack: vxvm\n", "      stack: vxvm\n      secrets: { db: { file: none } }\n"));
    }

    private void assertBlocked(String runbook) {
        start(runbook, NODE).findings().assertBlocks(HostCode.SECRET_UNAVAILABLE, "DB", List.of("batch"), ANY);
    }

    @Test
    void theSecretOfAHaltBlocksALeave() {
        giveAMissingSecretTo("batch stop");

        assertBlocked(LEAVE);
    }

    @Test
    void theSecretOfAStartBlocksARebootBeforeAnythingIsHalted() {
        giveAMissingSecretTo("batch start");

        assertBlocked("vxvm-reboot-node");
    }

    @Test
    void theSecretOfAStartBlocksTheRejoinAndNotTheLeave() {
        giveAMissingSecretTo("batch start");

        start(LEAVE, NODE).approve().endsAt("End_NodeHasLeftCleanly");

        assertBlocked("vxvm-rejoin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch status", "batch stop"})
    void noCommandWithASecretIsSentToAnotherMachine(String line, @Autowired StoryWire wire, @TempDir Path folder)
            throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "zq-for-one-machine");
        saveInventory(inventory()
                .replace(line, line + " $QUIESCE_SECRET_DB")
                .replace(
                        "      stack: vxvm\n",
                        "      stack: vxvm\n      secrets: { db: { file: %s } }\n".formatted(secret)));
        hosts.on("batch status .*", (node, any) -> new Exited(0, Output.EMPTY, Output.EMPTY));
        StoryRun run = start(LEAVE, NODE).approve();
        List<Command> sent = new CopyOnWriteArrayList<>();
        wire.connect(hosts.sendingThrough((target, command) -> {
            sent.add(command);
            CommandResult result = hosts.run(target, command);
            return result instanceof Exited read && read.ok()
                    ? new Exited(
                            0,
                            Output.of(read.out().text().replace(ScriptedCluster.machineId("vb-2"), "0a")),
                            read.err())
                    : result;
        }));

        run.asks("Task_ResolveFailure");

        assertThat(sent).isNotEmpty().allMatch(command -> command.secretNames().isEmpty());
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
