package io.quiesce.runs.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.NodePresence;
import io.quiesce.inventory.Stack;
import io.quiesce.lease.Lease;
import io.quiesce.runs.control.KeptReason;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.live.NodeSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeadlineTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");

    private static ClusterNow cluster(@Nullable KeptReason kept, NodePresence... nodes) {
        List<NodeSeen> seen = new ArrayList<>();
        for (NodePresence presence : nodes) {
            seen.add(new NodeSeen("n" + (seen.size() + 1), presence, THEN));
        }
        Lease lease = kept == null ? null : new Lease("ovs", "4711", "x-down", "olga", "why", Map.of(), THEN);
        return new ClusterNow(
                "ovs",
                Stack.called("x"),
                seen,
                lease == null ? null : new ClusterUse(lease, null, false, kept),
                null,
                Optional.empty());
    }

    private static Headline quiet(NodePresence... nodes) {
        return Headline.of(0, null, 0, List.of(cluster(null, nodes)));
    }

    @Test
    void saysHowLongTheFirstQuestionHasWaited() {
        Headline headline = Headline.of(2, Duration.ofMinutes(23), 0, List.of(cluster(null, NodePresence.UP)));

        assertThat(headline.tone()).isEqualTo(Tone.waits);
        assertThat(headline.sentence()).isEqualTo("2 questions wait for a person, the first for 23 min.");
    }

    @Test
    void namesAClusterInTrouble() {
        Headline headline = Headline.of(0, null, 1, List.of(cluster(KeptReason.unknown, NodePresence.UP)));

        assertThat(headline.tone()).isEqualTo(Tone.bad);
        assertThat(headline.sentence()).isEqualTo("1 step is stuck. ovs: Effect unknown.");
    }

    @Test
    void countsTheNodesWhenNothingIsGoingOn() {
        assertThat(quiet(NodePresence.UP, NodePresence.UP).sentence())
                .isEqualTo("No question is open. All 2 nodes that were looked at are on.");
        assertThat(quiet(NodePresence.UP, NodePresence.DOWN).sentence())
                .isEqualTo("No question is open. 1 of 2 nodes is off.");
        assertThat(quiet(NodePresence.UP, NodePresence.UNKNOWN).sentence())
                .isEqualTo("No question is open. 1 node was silent.");
    }

    @Test
    void isNotGoodBeforeAnybodyHasLooked() {
        assertThat(quiet().tone()).isEqualTo(Tone.over);
        assertThat(quiet(NodePresence.UP).tone()).isEqualTo(Tone.good);
    }

    @Test
    void ofManyNodesNamesThoseThatAreNotOn() {
        NodePresence[] thirty = new NodePresence[30];
        Arrays.fill(thirty, NodePresence.UP);
        thirty[7] = NodePresence.DOWN;
        ClusterNow cluster = cluster(null, thirty);

        assertThat(cluster.namedNodes()).extracting(NodeSeen::name).containsExactly("n8");
        assertThat(cluster.othersOn()).isEqualTo(29);
        assertThat(cluster.othersNotOn()).isZero();
    }

    @Test
    void ofManySilentNodesSaysHowManyAreNotNamed() {
        NodePresence[] thirty = new NodePresence[30];
        Arrays.fill(thirty, NodePresence.UNKNOWN);
        thirty[7] = NodePresence.UP;
        ClusterNow cluster = cluster(null, thirty);

        assertThat(cluster.namedNodes()).hasSize(12);
        assertThat(cluster.othersOn()).isEqualTo(1);
        assertThat(cluster.othersNotOn()).isEqualTo(17);
    }
}
