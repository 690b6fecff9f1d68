package io.quiesce.story.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data that a shutdown of Open vStorage left on a node is followed until it is in the backend. */
@Tag(Part.STORIES)
class UnflushedDataStoriesIT extends StatusStory<ScriptedOpenVStorage> {

    UnflushedDataStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @ParameterizedTest
    @CsvSource({"HALTED_VOLUME, vpool1/ovs-e2", "STOPPED_VOLUME, vpool1/ovs-e2", "VPOOL_NOT_LISTED, vpool1"})
    void aSkipGivesUpNoWritesOfANodeThatAnswers(Fault fault, String skipped) {
        StoryRun run = start("open-vstorage-shutdown");
        run.asks("Task_ApprovePlan");
        (fault == Fault.VPOOL_NOT_LISTED ? ScriptedOpenVStorage.STORAGE_NODES : List.of("ovs-e2"))
                .forEach(node -> hosts.fault(node, fault));

        run.approve().failsAt("Task_BeginFlush", skipped).answer("skip");
        for (int poll = 0; poll < 5; poll++) {
            time.pass(Duration.ofSeconds(2));
        }

        assertThat(run.questions()).containsExactly("Task_DecideLongFlush");
        run.asks("Task_DecideLongFlush").answer("wait");
        time.pass(Duration.ofSeconds(10));
        assertThat(run.questions()).isEmpty();
        assertThat(hosts.off()).isEmpty();

        run.force("Task_DecideLongFlush", "proceed");
        run.endsAt("End_EnvironmentIsOff");
        assertThat(cautions.findByRun(run.id()))
                .extracting(Caution::node)
                .contains("ovs-e2")
                .doesNotContain("");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, false", "true, true"})
    void theVolumesOfASilentNodeTakeTwoPeopleUnlessItsBmcReportsOff(boolean isPlanned, boolean isOff) {
        hosts.fault("ovs-e2", isPlanned ? Fault.FROZEN_FLUSH : Fault.UNREACHABLE);
        StoryRun run = start("open-vstorage-shutdown", isPlanned ? Map.of() : Map.of("leaveOut", "ovs-e2"));
        run.asks("Task_ApprovePlan").answerAs("approver", "approve");
        run.until("the snapshots", () -> !hosts.snapshotsLeft().isEmpty());
        hosts.fault("ovs-e2", Fault.UNREACHABLE);
        if (isOff) {
            hosts.cutPower("ovs-e2");
        }

        run.asks("Task_ResolveFailure").answer("skip");

        if (!isOff) {
            assertThat(run.asks("Task_DecideLongFlush").shows("drain").toString())
                    .contains("vpool1/ovs-e2");
            assertThat(hosts.changes("shutdown")).isEmpty();
            run.force("Task_DecideLongFlush", "proceed");
        }
        run.passes("Task_PowerOffNodes");
    }

    @Test
    void aSkippedVolumeThatHasRecoveredTakesPartInBothFlushes() {
        hosts.fault("ovs-e1", Fault.HALTED_VOLUME);
        StoryRun run =
                start("open-vstorage-shutdown", Map.of("drainLimit", "PT1M")).approve();
        StoryRun.Question failure = run.failsAt("Task_BeginFlush", "vpool1/ovs-e1");
        hosts.fix("ovs-e1", Fault.HALTED_VOLUME);
        hosts.startWorkload("web01");
        failure.answer("skip");
        failure = run.failsAt("Task_PowerOffNodes");
        hosts.fault("ovs-e1", Fault.FROZEN_FLUSH);

        failure.answer("retry");

        failure = run.failsAt("Task_PowerOffNodes");
        assertThat(hosts.off()).isEmpty();
        hosts.fix("ovs-e1", Fault.FROZEN_FLUSH);
        failure.answer("retry");
        run.endsAt("End_EnvironmentIsOff");
        assertThat(hosts.writes.isUnflushed("ovs-e1")).isFalse();
        assertThat(run.loggedResults())
                .endsWith("Second flush: 4 of 5 volumes flushed", "Second flush: 5 of 5 volumes flushed");
    }

    @Test
    void aSnapshotThatTheSecondFlushCouldNotDeleteProvesNoLaterWrite() {
        hosts.fault("ovs-e1", Fault.HALTED_VOLUME);
        StoryRun run =
                start("open-vstorage-shutdown", Map.of("drainLimit", "PT1M")).approve();
        StoryRun.Question failure = run.failsAt("Task_BeginFlush", "vpool1/ovs-e1");
        hosts.fix("ovs-e1", Fault.HALTED_VOLUME);
        hosts.startWorkload("web01");
        failure.answer("retry");
        failure = run.failsAt("Task_PowerOffNodes");

        hosts.setKeepsSnapshots("ovs-e2", true);
        failure.answer("retry");

        failure = run.failsAt("Task_PowerOffNodes").because(OpenVStorageFailureReason.SNAPSHOTS_LEFT);
        assertThat(hosts.snapshotsLeft()).contains("ovs-e2");
        assertThat(hosts.off()).isEmpty();
        assertThat(run.loggedResults()).noneMatch(result -> result.startsWith("Second flush"));

        hosts.setKeepsSnapshots("ovs-e2", false);
        hosts.writes.write("ovs-e2");
        failure.answer("retry");

        run.endsAt("End_EnvironmentIsOff");
        assertThat(hosts.writes.isUnflushed("ovs-e2")).isFalse();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void theWarningHoldsUntilARestartSeesTheDataInTheBackend() {
        hosts.fault("ovs-m1", Fault.FROZEN_FLUSH);
        StoryRun down =
                start("open-vstorage-shutdown", Map.of("drainLimit", "PT10S")).approve();
        down.force("Task_DecideLongFlush", "proceed");
        down.endsAt("End_EnvironmentIsOff");
        assertThat(cautions.findByRun(down.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .contains("ovs-m1");
        assertThat(checkNow().service()).isEqualTo(ClusterState.Service.SERVES_NO_DATA);

        StoryRun run = start("open-vstorage-restart");
        run.findings().assertHas(RestartCode.UNFLUSHED, "ovs-m1", "up to " + ANY);
        StoryRun.Question review = run.approve().asks("Task_ReviewDifferences");
        assertThat(review.shows("differences").toString()).contains("ovs-m1", "unflushed data");
        assertThat(cautions.findByRun(run.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .containsExactly("ovs-m1");

        hosts.fix("ovs-m1", Fault.FROZEN_FLUSH);
        review.answer("retry");

        run.endsAt("End_EnvironmentIsBack");
        assertThat(cautions.findByRun(run.id())).extracting(Caution::kind).containsOnly(Caution.Kind.ALL_CLEAR);
        assertThat(cautions.findByRun(down.id())).noneMatch(Caution::stillHolds);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(run.loggedResults())
                .containsExactly(
                        "Flush after restart: 0 of 1 volume flushed", "Flush after restart: 1 of 1 volume flushed");
        assertThat(checkNow().service()).isEqualTo(ClusterState.Service.SERVES_DATA);
    }
}
