package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.planning.PlanFixtures;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cluster {@code test-ovs} has a master n1, an extra n2 and a backend n3. */
class LeaveOutTest {

    private static final Cluster KNOWN = PlanFixtures.TEST_OVS;
    private static final Cluster CLUSTER = new Cluster(
            "test-ovs",
            KNOWN.stack(),
            KNOWN.nodes(),
            KNOWN.vpools(),
            List.of(new Application("web", "a", "b", "c", Optional.empty(), Optional.empty())));

    private static Optional<String> refusal(String text) {
        return LeaveOut.of(text).refusal(CLUSTER, List.of("n2"));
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
        assertThat(refusal("n2")).contains("The run targets the node 'n2', so it cannot be left out.");
        assertThat(LeaveOut.of("n1,n2,n3").refusal(CLUSTER, List.of()))
                .hasValueSatisfying(why -> assertThat(why).startsWith("All nodes"));
    }

    @Test
    void onlyANodeThatAnswersStaysWithAllThatRunsThere() {
        NotStarted closed = new NotStarted(Reason.REFUSED, "connection refused");
        Finding up =
                LeaveOut.nodeFinding("n1", new Sighting(new Exited(0, Output.EMPTY, Output.EMPTY), Optional.empty()));
        Finding off = LeaveOut.nodeFinding("n1", new Sighting(closed, Optional.of(new PowerState.Off())));
        Finding withoutBmc = LeaveOut.nodeFinding("n1", new Sighting(closed, Optional.empty()));
        Finding hanging = LeaveOut.nodeFinding("n1", new Sighting(closed, Optional.of(new PowerState.On())));

        assertThat(List.of(up, off, withoutBmc, hanging))
                .extracting(Finding::code)
                .containsExactly(
                        LeaveOutCode.NODE_UP.id(),
                        LeaveOutCode.NODE_OFF.id(),
                        LeaveOutCode.NODE_MAY_BE_OFF.id(),
                        LeaveOutCode.NODE_SILENT.id());
        assertThat(hanging.values().get("state"))
                .singleElement()
                .asString()
                .contains("it is powered on")
                .doesNotContain("off");
        assertThat(List.of(off, withoutBmc, hanging))
                .as("findings that need another approval")
                .noneMatch(up::covers);
    }
}
