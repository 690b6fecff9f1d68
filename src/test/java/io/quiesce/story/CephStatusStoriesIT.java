package io.quiesce.story;

import static io.quiesce.plan.ClusterState.Service.DEGRADED;
import static io.quiesce.plan.ClusterState.Service.SERVES_DATA;
import static io.quiesce.plan.ClusterState.Service.SERVES_NO_DATA;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.plan.CheckResult;
import io.quiesce.plan.ClusterState;
import org.junit.jupiter.api.Test;

/** The state of a Ceph cluster. */
class CephStatusStoriesIT extends StatusStory<ScriptedCeph> {

    CephStatusStoriesIT() {
        super(ScriptedCeph::new);
    }

    @Test
    void theStateFollowsTheChecksUntilNoHostAnswers() {
        assertThat(checkNow().service()).isEqualTo(SERVES_DATA);

        hosts.answer("check-flags", 1, "noout is set.");
        ClusterState flagged = checkNow();
        assertThat(flagged.service()).isEqualTo(DEGRADED);
        assertThat(flagged.problems()).extracting(CheckResult::sentence).containsExactly("noout is set.");

        hosts.nodes().forEach(hosts::cutPower);
        assertThat(checkNow().service()).isEqualTo(SERVES_NO_DATA);
        assertThat(hosts.changes()).isEmpty();
    }
}
