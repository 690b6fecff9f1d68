package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes without a cluster monitor are rebooted. */
@Tag(Part.STORIES)
class VxvmRebootStoriesIT extends SeriesStory<ScriptedVxvm> {

    VxvmRebootStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @Test
    void aSeriesPatchesEachNodeAndPutsEverythingBack() {
        start("vxvm-rolling-reboot", Map.of("patch", true)).approve().endsAt(DONE);

        assertThat(hosts.changes())
                .containsExactly(
                        "halt batch",
                        "unmount vb-2",
                        "leave vb-2",
                        "stop-cfs vb-2",
                        "patch vb-2",
                        "reboot vb-2",
                        "join vb-2",
                        "mount vb-2",
                        "start batch",
                        "primary vb-2",
                        "unmount vb-1",
                        "master vb-2",
                        "leave vb-1",
                        "stop-cfs vb-1",
                        "patch vb-1",
                        "reboot vb-1",
                        "join vb-1",
                        "mount vb-1",
                        "primary vb-1");
    }

    @Test
    void theHealthCheckOfTheInventoryRunsForThePlanBeforeTheDrainAndAfterTheReturn() {
        hosts.fault("vb-2", Fault.UNHEALTHY);
        StoryRun blocked = start("vxvm-reboot-node", Map.of("node", "vb-2"));
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hosts.fix("vb-2", Fault.UNHEALTHY);
        StoryRun run = start("vxvm-reboot-node", Map.of("node", "vb-2"));
        run.asks("Task_ApprovePlan");
        hosts.fault("vb-2", Fault.UNHEALTHY);
        StoryRun.Question before = run.approve().failsAt("Task_CheckByCommand");
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("vb-2", Fault.UNHEALTHY);
        time.before("Task_RebootHosts", () -> hosts.fault("vb-2", Fault.UNHEALTHY));
        before.answer("retry");
        StoryRun.Question after = run.failsAt("Task_CheckByCommand");
        assertThat(hosts.changes("reboot")).containsExactly("vb-2");

        hosts.fix("vb-2", Fault.UNHEALTHY);
        after.answer("retry");
        run.endsAt("End_NodeIsBack");
    }

    @Test
    void anAbandonAtTheHealthCheckHasNothingToPutBack() {
        StoryRun run = start("vxvm-reboot-node", Map.of("node", "vb-2"));
        run.asks("Task_ApprovePlan");
        hosts.fault("vb-2", Fault.UNHEALTHY);

        run.approve().failsAt("Task_CheckByCommand").answer("abandon");

        run.endsAt("End_AbandonedAtHealth");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aNodeThatNeedsNoRebootDoesNotLeave() {
        start("vxvm-reboot-node", Map.of("node", "vb-2", "onlyIfNeeded", true))
                .approve()
                .endsAt("End_NoRebootNeeded");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aCopyWithoutTheHealthCheckWarnsOfThat() throws IOException {
        hosts.on("echo OK", (node, line) -> ScriptedVxvm.prints("OK"));
        String copy = new EditedRunbook("vxvm-reboot-node")
                .replace("inventory:health", "echo OK")
                .deploy(engine());

        start(copy, Map.of("node", "vb-2"))
                .findings()
                .assertHas(DiagramCode.HOOK_NOT_DRAWN, List.of("vb-2"), "inventory:health");
    }

    @Test
    void aScriptMayStopIsAskedBesideTheStacksOwnProbes() throws IOException {
        hosts.on("scripts/vxvm/may-stop.sh.*", (node, line) -> ScriptedVxvm.prints("The batch is over."));
        String copy = new EditedRunbook("vxvm-reboot-node")
                .script("scripts/vxvm/may-stop.sh", "# Asks the batch.\ntrue\n")
                .deploy(engine());
        StoryRun run = start(copy, Map.of("node", "vb-2"));
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).contains("The batch is over.");

        hosts.on(
                "scripts/vxvm/may-stop.sh.*",
                (node, line) -> new Exited(2, Output.of("The batch runs."), Output.EMPTY));

        assertThat(run.approve().asks("Task_ResolveFailure").shows("failure").toString())
                .contains("The batch runs.");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aLeaveThatTheNodeRefusesCanBeAbandoned() {
        hosts.fault("vb-2", Fault.REFUSES_TO_LEAVE);
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        StoryRun run = start("vxvm-reboot-node", Map.of("node", "vb-2")).approve();
        run.force("Task_DecideLongDrain", "offline-anyway");

        run.failsAt("Task_LeaveCluster").refuses("operator", "skip").answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).containsExactly("halt batch", "unmount vb-2");
    }
}
