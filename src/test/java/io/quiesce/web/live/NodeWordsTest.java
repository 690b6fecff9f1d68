package io.quiesce.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.lock.NodeReboot;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeWordsTest {

    private static SeenNodes.LastSighting seen(String node, NodePresence presence) {
        return new SeenNodes.LastSighting(new Target("db", node), presence, Instant.EPOCH);
    }

    @Test
    void silenceIsNotCalledOff() {
        assertThat(NodeWords.presence(List.of(
                        seen("a", NodePresence.UP),
                        seen("b", NodePresence.UP),
                        seen("c", NodePresence.UNKNOWN),
                        seen("d", NodePresence.DOWN))))
                .isEqualTo("d is off. c does not answer. a, b were on at the last check.");
    }

    @Test
    void aPlannedRebootHasNotHappened() {
        assertThat(NodeWords.reboots(List.of(NodeReboot.planned("run", "a", "6.1", "boot"))))
                .isEqualTo("a has not been rebooted.");
        assertThat(NodeWords.reboots(List.of())).isEmpty();
    }
}
