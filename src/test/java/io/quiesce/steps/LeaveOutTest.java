package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cluster {@code test-ovs} has a master n1, an extra n2 and a backend n3. */
class LeaveOutTest {

    private static final Cluster KNOWN = PlanFixtures.TEST_OVS;
    private static final Cluster CLUSTER = new Cluster(
            "test-ovs", KNOWN.stack(), KNOWN.nodes(), KNOWN.vpools(), List.of(new Application("web", "a", "b", "c")));

    private static Optional<String> refusal(String text) {
        return LeaveOut.of(text).refusal(CLUSTER, Optional.of("n2"));
    }

    @Test
    void acceptsNodesAndApplicationsOfTheCluster() {
        assertThat(refusal("")).isEmpty();
        assertThat(refusal(" n1 , web,")).isEmpty();
        assertThat(LeaveOut.of(" n1 , web,").names()).containsExactlyInAnyOrder("n1", "web");
    }

    @Test
    void saysWhatThereIsInsteadOfAnUnknownName() {
        assertThat(refusal("n1, wbe"))
                .contains("The cluster 'test-ovs' has no 'wbe' that could be left out; it has the nodes n1, n2, n3; the"
                        + " applications web.");
    }

    @Test
    void isNeitherTheNodeOfTheRunNorEveryNode() {
        assertThat(refusal("n2")).contains("The run is about the node 'n2', so it cannot be left out.");
        assertThat(LeaveOut.of("n1,n2,n3").refusal(CLUSTER, Optional.empty()))
                .hasValueSatisfying(why -> assertThat(why).startsWith("All nodes"));
    }
}
