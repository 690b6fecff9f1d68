package io.quiesce.story.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.stacks.openvstorage.restart.RestartCode;
import io.quiesce.story.Fault;
import io.quiesce.story.ScriptedOpenVStorage;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Data that a shutdown of Open vStorage left on a node is followed until it is in the backend. */
class UnflushedDataStoriesIT extends StatusStory<ScriptedOpenVStorage> {

    UnflushedDataStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void theWarningHoldsUntilARestartSeesTheDataInTheBackend() {
        hosts.fault("ovs-m1", Fault.FROZEN_FLUSH);
        StoryRun down =
                start("open-vstorage-shutdown", Map.of("drainLimit", "PT10S")).approve();
        down.force("Task_DecideLongFlush", "proceed");
        down.endsAt("End_EnvironmentIsOff");
        assertThat(cautions.of(down.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .contains("ovs-m1");
        assertThat(checkNow().service()).isEqualTo(ClusterState.Service.SERVES_NO_DATA);

        StoryRun run = start("open-vstorage-restart");
        run.findings().assertHas(RestartCode.UNFLUSHED, "ovs-m1", "up to " + ANY);
        StoryRun.Question review = run.approve().asks("Task_ReviewDifferences");
        assertThat(review.shows("differences").toString()).contains("ovs-m1", "unflushed data");
        assertThat(cautions.of(run.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .containsExactly("ovs-m1");

        hosts.fix("ovs-m1", Fault.FROZEN_FLUSH);
        review.answer("retry");

        run.endsAt("End_EnvironmentIsBack");
        assertThat(cautions.of(run.id())).extracting(Caution::kind).containsOnly(Caution.Kind.ALL_CLEAR);
        assertThat(cautions.of(down.id())).noneMatch(Caution::stillHolds);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(checkNow().service()).isEqualTo(ClusterState.Service.SERVES_DATA);
    }
}
