package io.quiesce.steps.power;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.PowerState.Off;
import io.quiesce.steps.support.Sighting;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreachedNodesTest {

    private static final Sighting OUT_OF_REACH = seen(Reason.UNREACHABLE, Optional.empty());

    private static Sighting seen(Reason reason, Optional<PowerState> power) {
        return new Sighting(new NotStarted(reason, "no answer"), power);
    }

    private static Target node(int number) {
        return new Target("ovs", "n" + number);
    }

    @Test
    void everyNodeThatAPersonHasLookedAtCountsAsOff() {
        Map<Target, Sighting> silent = new HashMap<>();
        IntStream.rangeClosed(1, 40).forEach(number -> silent.put(node(number), OUT_OF_REACH));
        UnreachedNodes first = UnreachedNodes.of(silent, Set.of());
        assertThat(first.reasons()).hasSize(40);

        silent.put(node(41), OUT_OF_REACH);
        UnreachedNodes second = UnreachedNodes.of(silent, Set.copyOf(first.unclearNodes()));
        assertThat(second.reasons()).containsOnlyKeys(node(41));

        assertThat(UnreachedNodes.of(silent, Set.copyOf(second.unclearNodes())).reasons())
                .isEmpty();
    }

    /** No probe reached the node, so a plain "retry" by a person does not confirm that it is off. */
    @Test
    void aNodeWithNoWayToItDoesNotCountAsOffOnRetry() {
        Map<Target, Sighting> noWay = Map.of(
                node(1), seen(Reason.NO_WAY, Optional.empty()), node(2), seen(Reason.NO_WAY, Optional.of(new Off())));

        UnreachedNodes unheard = UnreachedNodes.of(noWay, Set.of("n1", "n2"));

        assertThat(unheard.reasons()).containsOnlyKeys(node(1));
        assertThat(unheard.reasons().get(node(1))).contains("make it reachable", "skip it");
    }

    @Test
    void onlyAPowerControlProvesThatOneIsOffAndAClosedPortDoesNot() {
        Map<Target, Sighting> silent = Map.of(
                node(1), seen(Reason.REFUSED, Optional.empty()),
                node(2), seen(Reason.UNREACHABLE, Optional.of(new Off())));

        UnreachedNodes unheard = UnreachedNodes.of(silent, Set.of("n1", "n2"));

        assertThat(unheard.reasons()).containsOnlyKeys(node(1));
        assertThat(unheard.reasons().get(node(1))).contains("make it reachable");
    }
}
