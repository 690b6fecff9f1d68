package io.quiesce.story.openvstorage;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NODE_NEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.stacks.openvstorage.plan.RebootCode;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rolling reboot of Open vStorage. */
@Tag(Part.STORIES)
class RollingRebootStoriesIT extends SeriesStory<ScriptedOpenVStorage> {

    private static final String RUNBOOK = "open-vstorage-rolling-reboot";

    RollingRebootStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void oneApprovalCoversExtrasThenMastersThoughAVolumeMoves() {
        hosts.setHasVolume("ovs-m3", false);
        StoryRun run = start(RUNBOOK).approve();
        child(run, "ovs-e1");
        hosts.setHasVolume("ovs-m3", true);

        run.endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("ovs-e1", "ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");
        assertThat(hosts.changes("snapshot")).isEqualTo(hosts.changes("reboot"));
        assertThat(hosts.changes("vm-start")).containsExactly("web01", "db01");
    }

    @Test
    void thePlanSurveysTheClusterOnceAndATurnOnlyForItsOwnPlanAndBeforeTheReboot() {
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-e2, ovs-m3"));
        run.asks("Task_ApprovePlan");

        assertThat(children(run, true))
                .hasSize(2)
                .flatMap(this::surveysOfBystander)
                .hasSize(1);

        run.approve().endsAt(DONE);

        assertThat(children(run, false))
                .map(this::surveysOfBystander)
                .allSatisfy(steps -> assertThat(steps)
                        .containsExactly(
                                "Task_SurveyServerReboot",
                                "Task_SurveyServerReboot",
                                "Task_RebootHosts",
                                "End_NodeIsBack"));
    }

    /**
     * Returns the step of each pre-flight check and snapshot. Only these list the guests of a node that takes no turn.
     */
    private List<String> surveysOfBystander(ChildRun child) {
        return jdbc.sql(
                        "select step from command where root_id = ? and node = 'ovs-m1' and line like '%virsh%' order by no")
                .param(child.id())
                .query((row, index) -> row.getString(1))
                .list();
    }

    @Test
    void theNextNodeWaitsForTheTransactionLogsAndAsksAboutANewGuest() {
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-m3, ovs-e2")).approve();
        StoryRun first = child(run, "ovs-e2");
        first.passes("Task_RebootHosts");
        hosts.fault("ovs-e1", Fault.LOG_CATCHES_UP);
        hosts.startWorkload("build01");

        first.passes("Task_WaitUntilAsBefore");
        time.pass(Duration.ofMinutes(5));
        assertThat(children(run, false)).hasSize(1);
        hosts.fix("ovs-e1", Fault.LOG_CATCHES_UP);

        assertThat(child(run, "ovs-m3")
                        .asks("Task_ApprovePlan")
                        .shows("planView")
                        .toString())
                .contains("build01");
        assertThat(hosts.changes("reboot")).containsExactly("ovs-e2");
    }

    @Test
    void aLostTransactionLogStopsTheSeriesAndAVolumeThatNeverHadOneDoesNot() {
        hosts.setHasLog("ovs-m1", false);
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-e1, ovs-e2, ovs-m3", "drainLimit", "PT20S"))
                .approve();
        StoryRun second = child(run, "ovs-e2");
        second.passes("Task_RebootHosts");

        hosts.setHasLog("ovs-m2", false);

        second.endsAt("End_NodeIsBackWithOpenIssues");
        run.failsAt("Task_RunSeries", "ovs-e2");
        assertThat(hosts.changes("reboot")).containsExactly("ovs-e1", "ovs-e2");
    }

    @Test
    void aNodeThatIsDoneAndHasFailedSinceKeepsTheNextFromItsReboot() {
        hosts.setHasVolume("ovs-e1", false);
        hosts.fault("ovs-e2", Fault.FROZEN_FLUSH);
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-e1, ovs-e2")).approve();
        StoryRun second = child(run, "ovs-e2");
        second.passes("Task_BeginFlush");

        hosts.cutPower("ovs-e1");
        hosts.fix("ovs-e2", Fault.FROZEN_FLUSH);

        second.failsAt("Task_RebootHosts", "ovs-e2").because(NODE_NEEDED);
        assertThat(hosts.changes("reboot")).containsExactly("ovs-e1");
    }

    @Test
    void aBackendNodeIsTakenByNameIfAnotherNodeHasDisks() {
        StoryRun rejected = start(RUNBOOK, Map.of("onlyNodes", "ovs-b1"));
        rejected.findings().assertBlocks(RebootCode.LAST_BACKEND);
        rejected.asks("Task_ApprovePlan").answer("reject");
        rejected.endsAt("End_PlanWasRejected");
        hosts.addDisk("ovs-e2");

        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-b1"));
        run.findings().assertHas(RebootCode.HOLDS_DISKS);
        run.approve().endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("ovs-b1");
    }

    @Test
    void aSeriesIsAbortedSkippedOrAbandoned() {
        StoryRun aborted = start(RUNBOOK, Map.of("onlyNodes", "ovs-e2"));
        aborted.abort();
        aborted.endsAt("End_RebootAborted");

        Map.of("skip", LEFT, "abandon", "End_RebootAbandoned").forEach((choice, end) -> {
            hosts.fault("ovs-e2", Fault.REFUSES_REBOOT);
            StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ovs-e2")).approve();
            abandon(run, "ovs-e2");
            run.failsAt("Task_RunSeries", "ovs-e2").answer(choice);
            run.endsAt(end);
        });

        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aRetryStartsTheGuestOfANodeThatNeedsNoRebootAnyMore() {
        hosts.patchByHand("ovs-e1");
        hosts.fault("ovs-e1", Fault.HANGS_IN_BOOT);
        StoryRun run = start(RUNBOOK, Map.of("onlyIfNeeded", true)).approve();
        StoryRun first = child(run, "ovs-e1");
        first.failsAt("Task_RebootHosts");
        first.abort();
        StoryRun.Question question = run.failsAt("Task_RunSeries", "ovs-e1");
        hosts.fix("ovs-e1", Fault.HANGS_IN_BOOT);
        hosts.rebootByHand("ovs-e1");

        question.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("ovs-e1");
        assertThat(hosts.changes("vm-start")).containsExactly("web01");
    }
}
