package io.quiesce.web.live;

import static io.quiesce.core.command.NodePresence.DOWN;
import static io.quiesce.core.command.NodePresence.UNKNOWN;
import static io.quiesce.core.command.NodePresence.UP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.web.evidence.DrainChart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RemainingNodeWorkTest {

    private static final Instant THEN = Instant.parse("2026-03-14T03:00:00Z");
    private static final List<PlannedAction> SHUTDOWN = List.of(
            new PlannedAction("m1", "flush the volume p/1"),
            new PlannedAction("e1", "power off", PlannedPower.OFF),
            new PlannedAction("m1", "power off as master no. 1", PlannedPower.OFF));

    private static NodeSeen node(String name, NodePresence presence) {
        return new NodeSeen(name, presence, THEN);
    }

    private static DrainChart flush(String... nodes) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        for (String node : nodes) {
            rows.addObject().put("what", "p/1").put("node", node);
        }
        return new DrainChart("flush", "volumes", 5, nodes.length, THEN, List.of(), rows, "");
    }

    @Test
    void saysWhichNodesAreStillToBeSwitchedOff() {
        assertThat(RemainingNodeWork.describe(
                        SHUTDOWN,
                        List.of(node("m1", UP), node("e1", DOWN), node("b1", UP), node("b2", UNKNOWN)),
                        Optional.empty()))
                .containsExactlyInAnyOrderEntriesOf(Map.of("m1", "planned: off", "e1", "", "b1", "stays on", "b2", ""));
    }

    @Test
    void saysWhichNodesAreStillToBeSwitchedOn() {
        assertThat(RemainingNodeWork.describe(
                        List.of(new PlannedAction("m1", "switch on", PlannedPower.ON)),
                        List.of(node("m1", DOWN), node("e1", DOWN)),
                        Optional.empty()))
                .containsExactlyInAnyOrderEntriesOf(Map.of("m1", "planned: on", "e1", "stays off"));
    }

    @Test
    void saysFirstWhatTheRunWaitsForThere() {
        assertThat(RemainingNodeWork.describe(
                        SHUTDOWN,
                        List.of(node("m1", UP), node("e1", UP), node("b1", UP)),
                        Optional.of(flush("m1", "e1", "m1"))))
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("m1", "2 volumes left", "e1", "1 volume left", "b1", "stays on"));
    }

    @Test
    void saysNothingWhereThePlanSwitchesNoNode() {
        assertThat(RemainingNodeWork.describe(
                        List.of(new PlannedAction("vx-1", "leave the cluster")),
                        List.of(node("vx-1", UP)),
                        Optional.of(flush("vx-1"))))
                .isEmpty();
    }
}
