package io.quiesce.runs.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.NodePresence;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunState;
import io.quiesce.runs.history.RunbookEnd;
import io.quiesce.runs.history.RunbookVersion;
import io.quiesce.runs.history.StartableRunbook;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.live.NodeSeen;
import io.quiesce.runs.overview.ClusterNow.StartOffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which runbooks a cluster offers in its current state, and the reasons given for the others. */
class ClusterNowTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");

    private static final List<StartableRunbook> RUNBOOKS = List.of(
            new StartableRunbook("x-check", "Check", "", List.of(), false),
            new StartableRunbook("x-down", "Shut down", "", List.of(), true),
            new StartableRunbook("x-up", "Restart", "", List.of(), false),
            new StartableRunbook("y-up", "Of another storage", "", List.of(), false));

    private static Map<String, String> notNow(@Nullable RunFacts last, Tone tone, NodePresence... nodes) {
        return notNow(THEN, last, tone, nodes);
    }

    private static Map<String, String> notNow(Instant now, @Nullable RunFacts last, Tone tone, NodePresence... nodes) {
        List<NodeSeen> seen =
                Stream.of(nodes).map(node -> new NodeSeen("n", node, THEN)).toList();
        Optional<RunbookEnd> end = Optional.ofNullable(last)
                .map(run -> new RunbookEnd(
                        "End_Off", "Off", Optional.empty(), Optional.of(tone), Optional.of("x-up"), Optional.empty()));
        ClusterNow cluster = new ClusterNow("lab", Stack.called("x"), seen, null, last, end);
        Map<String, String> starts = new TreeMap<>();
        for (StartOffer start : cluster.starts(RUNBOOKS, now)) {
            starts.put(start.runbook().name(), start.notNow().orElse(""));
        }
        return starts;
    }

    private static Map<String, String> notNow(NodePresence... nodes) {
        return notNow(null, Tone.over, nodes);
    }

    private static RunFacts shutdown(String node) {
        return shutdown(node, "End_Off", RunState.ended);
    }

    private static RunFacts shutdown(String node, String outcome, RunState state) {
        return new RunFacts(
                "r1",
                new RunbookVersion("x-down:1:1", "x-down", "Shut down", 1),
                "lab",
                node,
                "olga",
                "why",
                THEN,
                THEN,
                outcome,
                "Environment is off",
                List.of(),
                state);
    }

    @Test
    void aRestartIsOfferedWithAllNodesOnToStartVirtualMachines() {
        assertThat(notNow(NodePresence.UP, NodePresence.UP)).containsEntry("Restart", "");
    }

    @Test
    void offersShutdownIfNodesWereSeenOffLongAgo() {
        assertThat(notNow(THEN.plusSeconds(3600), null, Tone.over, NodePresence.DOWN))
                .containsEntry("Shut down", "");
    }

    @Test
    void nothingIsShutDownWhereAllNodesAreOff() {
        assertThat(notNow(NodePresence.DOWN, NodePresence.DOWN))
                .isEqualTo(Map.of("Check", "", "Shut down", "All nodes are off", "Restart", ""));
    }

    @Test
    void offersAllRunbooksIfNodeStatesAreUnknownOrMixed() {
        Map<String, String> all = Map.of("Check", "", "Shut down", "", "Restart", "");

        assertThat(notNow()).isEqualTo(all);
        assertThat(notNow(NodePresence.UP, NodePresence.UNKNOWN)).isEqualTo(all);
        assertThat(notNow(NodePresence.DOWN, NodePresence.UNKNOWN)).isEqualTo(all);
        assertThat(notNow(NodePresence.UP, NodePresence.DOWN)).isEqualTo(all);
    }

    @Test
    void aClusterIsNotShutDownAgainAlthoughItsBackendStaysOn() {
        assertThat(notNow(shutdown(""), Tone.good, NodePresence.UP, NodePresence.DOWN))
                .isEqualTo(Map.of("Check", "", "Shut down", "Environment is off", "Restart", ""));
    }

    @Test
    void afterAShutdownThatWasBrokenOffOrOfOneNodeAllIsOffered() {
        assertThat(notNow(shutdown(""), Tone.bad, NodePresence.UP, NodePresence.DOWN))
                .containsEntry("Shut down", "");
        assertThat(notNow(shutdown("n1"), Tone.good, NodePresence.UP, NodePresence.DOWN))
                .containsEntry("Shut down", "");
    }

    @Test
    void anAbortWithoutAHandlerIsNotCalledADeletion() {
        // the engine records such an abort as a deletion
        RunFacts aborted = shutdown("", UndrawnAbort.OUTCOME, RunState.deleted);

        ClusterNow cluster = new ClusterNow("lab", Stack.called("x"), List.of(), null, aborted, Optional.empty());

        assertThat(cluster.state()).isEqualTo("A run was aborted; the state is not known");
    }
}
