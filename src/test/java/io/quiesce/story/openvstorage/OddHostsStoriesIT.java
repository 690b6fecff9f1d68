package io.quiesce.story.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.machines.BmcCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The hosts of Open vStorage are not as the inventory or the plan says. */
@Tag(Part.STORIES)
class OddHostsStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String STOP = "open-vstorage-stop-server";
    private static final String IS_OFF = "End_EnvironmentIsOff";

    OddHostsStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void aClusterWithoutExtrasMachinesAndVolumesIsShutDown() {
        hosts.leaveOnlyEmptyMasters();
        StoryRun run = start(SHUTDOWN);
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).contains("needs consent");

        run.approve().endsAt(IS_OFF);

        assertThat(hosts.off()).isEqualTo(ScriptedOpenVStorage.STORAGE_NODES);
        assertThat(hosts.changes()).allMatch(change -> change.startsWith("shutdown "));
    }

    @Test
    void asksAboutAnExtraWhoseBmcRefusesTheLogin() {
        hosts.fault("ovs-e2", Fault.BMC_REFUSES_LOGIN);
        StoryRun run = start(SHUTDOWN).approve();

        StoryRun.Question failure = run.failsAt("Task_WaitUntilDown", "ovs-e2");
        assertThat(failure.shows("failure").toString())
                .contains(
                        "its power state could not be read",
                        "refused the login",
                        "Correct the login there or in the inventory, then retry.");
        assertThat(hosts.off()).containsExactly("ovs-e1", "ovs-e2");
        hosts.fix("ovs-e2", Fault.BMC_REFUSES_LOGIN);
        failure.answer("retry");

        run.endsAt(IS_OFF);
    }

    @Test
    void aShutdownAsksWhenTheNodesHaveRebootedDuringTheFlush() {
        hosts.fault("ovs-e1", Fault.FROZEN_FLUSH);
        StoryRun run = start(SHUTDOWN).approve();
        run.until("the snapshots", () -> !hosts.snapshotsLeft().isEmpty());

        hosts.nodes().forEach(hosts::rebootByHand);

        run.asks("Task_ResolveFailure")
                .because(StepFailureReason.UNEXPECTED_REBOOT)
                .refuses("operator", "skip", "A reboot cannot be skipped")
                .answer("abandon");
        run.endsAt("End_ShutdownWasAbandoned");
        assertThat(hosts.changes("shutdown")).isEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ovs-e2", ScriptedOpenVStorage.BACKEND})
    void laterPollsOfTheFlushProbeOnlyTheBackendAndStillNoticeAnyReboot(String node) {
        hosts.fault("ovs-e1", Fault.FROZEN_FLUSH);
        StoryRun run = start(SHUTDOWN).approve();
        run.until("the tenth poll", () -> probedDuringFlush(run, ScriptedOpenVStorage.BACKEND) >= 10);
        // a node whose probe overlaps with its own poll is probed again the next time
        assertThat(probedDuringFlush(run, "ovs-m3")).isLessThanOrEqualTo(5);

        hosts.rebootByHand(node);

        run.failsAt("Task_SampleFlush").because(StepFailureReason.UNEXPECTED_REBOOT);
    }

    private int probedDuringFlush(StoryRun run, String node) {
        return jdbc.sql("select count(*) from command where root_id = ? and step = ? and node = ? and kind <> 'act'")
                .params(run.id(), "Task_SampleFlush", node)
                .query(Integer.class)
                .single();
    }

    /** The node may go off at any moment, and no other run must be working on the cluster then. */
    @Test
    void aNodeThatWasAskedToGoOffAndIsSilentKeepsTheCluster() {
        hosts.fault("ovs-e1", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        run.until("the request", () -> hosts.changes("shutdown").contains("ovs-e1"));

        run.abort();

        run.endsLockedAt("End_ShutdownWasAborted");
        assertThat(tryToStart(SHUTDOWN, Map.of()).message()).contains("effect is unknown", run.id());
    }

    @Test
    void noMachineIsTouchedAtAnAddressThatLeadsToAnotherNode() {
        hosts.swapAddresses("ovs-e1", "ovs-m3");

        StoryRun run = start(STOP, Map.of("node", "ovs-e1"));

        run.endsAt("End_ServerWasKeptOnline");
        assertThat(run.variable("keptOnline"))
                .containsPattern(ShownFindings.sentence(IdentityCode.NAME_OF_OTHER_NODE, "ovs-m3" + ANY, "ovs-m3"))
                .containsPattern("ovs-m3: " + ShownFindings.sentence(IdentityCode.NAME_OF_OTHER_NODE, ANY, ANY));
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noPowerIsSwitchedThroughTheBmcOfAnotherNode(boolean withUuids) {
        hosts.swapBmcs("ovs-e1", "ovs-m1");
        if (!withUuids) {
            hosts.nodes().forEach(node -> hosts.fault(node, Fault.BMC_WITHOUT_UUID));
        }
        StoryRun stop = start(STOP, Map.of("node", "ovs-e1"));
        if (withUuids) {
            stop.findings()
                    .assertHas(BmcCode.CANNOT_TELL_OFF, ANY, "ovs-m1")
                    .assertHas(BmcCode.CANNOT_TELL_OFF, ANY, "ovs-e1");
        }
        StoryRun.Question failure = stop.approve().failsAt("Task_WaitUntilDown", "ovs-e1");
        assertThat(failure.shows("failure").toString()).contains("but it is powered on");
        failure.answer("abandon");
        stop.endsLockedAt("End_ServerMayBeOff");
        stop.giveBack();

        StoryRun restart = start("open-vstorage-restart");

        restart.findings()
                .assertBlocks(BmcCode.CONTRADICTED, "ovs-m1", "https://127.0.0.1:" + ANY, withUuids ? "ovs-e1" : "");
        restart.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        restart.endsAt("End_PlanWasRejected");
        assertThat(hosts.off()).containsExactly("ovs-e1");
        assertThat(hosts.changes("force-off")).isEmpty();
    }
}
