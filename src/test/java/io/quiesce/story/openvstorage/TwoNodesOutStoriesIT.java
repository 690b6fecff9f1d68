package io.quiesce.story.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stops and restarts of Open vStorage follow each other. The guest web01 runs on ovs-e1, and db01 on ovs-m1. */
@Tag(Part.STORIES)
class TwoNodesOutStoriesIT extends Story<ScriptedOpenVStorage> {
    private static final String STOP = "open-vstorage-stop-server";
    private static final String RESTART = "open-vstorage-restart";
    private static final String BACK = "End_EnvironmentIsBack";

    TwoNodesOutStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private void stop(String node) {
        start(STOP, Map.of("node", node)).approve().endsWithoutLossAt("End_ServerIsOff");
    }

    @ParameterizedTest
    @CsvSource({"ovs-e1, web01, ovs-m1, db01", "ovs-m1, db01, ovs-e1, web01"})
    void twoNodesReturnInEitherOrder(String first, String itsGuest, String last, String lastGuest) {
        stop("ovs-e1");
        stop("ovs-m1");

        start(RESTART, Map.of("leaveOut", last)).approve().endsWithoutLossAt(BACK);

        assertThat(hosts.off()).containsExactly(last);
        hosts.stopWorkload(itsGuest);
        StoryRun run = start(RESTART);
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString())
                .contains("start %s again".formatted(last))
                .doesNotContain("needs consent");
        run.approve().endsWithoutLossAt(BACK);
        assertThat(hosts.changes("power-on")).containsExactly(first, last);
        assertThat(hosts.changes("vm-start")).containsExactly(itsGuest, lastGuest);
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aNodeIsRebootedWhileAnotherIsStopped() {
        stop("ovs-e2");

        start("open-vstorage-reboot-node", Map.of("node", "ovs-e1")).approve().endsWithoutLossAt("End_NodeIsBack");
    }

    @Test
    void aStoppedNodeThatHasRunSinceStillBlocksAnother() {
        stop("ovs-e1");
        hosts.switchOnByHand("ovs-e1");
        start(STOP, Map.of("node", "ovs-e2", "planOnly", true)).endsAt("PlanHasWarnings");
        hosts.cutPower("ovs-e1");

        StoryRun run = start(STOP, Map.of("node", "ovs-e2"));

        run.endsAt("End_ServerWasKeptOnline");
        assertThat(run.variable("keptOnline")).contains("only copy");
    }

    @Test
    void anUndoneShutdownIsNotUndoneAgain() {
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
        start(RESTART).approve().endsAt(BACK);
        stop("ovs-e1");
        start(RESTART).approve().endsAt(BACK);
        hosts.stopWorkload("web01");

        StoryRun run = start(RESTART);

        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).doesNotContain("virsh start");
        run.findings().assertHas(RestartCode.RESTORED_BEFORE, ANY + "a restart of operator" + ANY);
        run.approve().endsWithoutLossAt(BACK);
        assertThat(hosts.runs("web01")).isFalse();
    }

    @Test
    void aGuestThatHasRunSinceItsStopIsNotStartedAgain() {
        stop("ovs-e1");
        hosts.switchOnByHand("ovs-e1");
        hosts.startWorkload("web01");
        stop("ovs-e2");
        hosts.stopWorkload("web01");

        start(RESTART).approve().endsWithoutLossAt(BACK);

        assertThat(hosts.changes("vm-start")).isEmpty();
    }
}
