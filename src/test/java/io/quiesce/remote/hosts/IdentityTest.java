package io.quiesce.remote.hosts;

import static io.quiesce.core.facts.Finding.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdentityTest {

    private static List<Finding> beforeOff(List<String> going, Identity... seen) {
        return Identity.findShutdownObstacles(List.of(seen), going, Set.of("engine"));
    }

    @Test
    void aNodeGoesOffOnlyIfItSaysWhoItIsAndQuiesceRunsElsewhere() {
        Identity known = new Identity("n1", "n1", List.of("1"));
        Identity unknown = new Identity("n2", "n2", List.of());
        Identity own = new Identity("n3", "n3", List.of("3", "engine"));

        assertThat(beforeOff(List.of("n1"), known, unknown, own)).isEmpty();
        assertThat(beforeOff(List.of("n1", "n2", "n3"), known, unknown, own))
                .containsExactly(blocks("n2", IdentityCode.NO_ID), blocks("n3", IdentityCode.ENGINE_HOST));
    }

    @Test
    void twoNodesAreOneMachineIfTheyShareNameAndId() {
        Identity one = new Identity("n1", "storage", List.of("1"));

        assertThat(beforeOff(List.of("n2"), one, new Identity("n2", "storage", List.of("1"))))
                .containsExactly(blocks("n1, n2", IdentityCode.SAME_MACHINE, "storage with the id 1"));
        assertThat(beforeOff(List.of("n2"), one, new Identity("n2", "clone", List.of("1"))))
                .isEmpty();
    }
}
