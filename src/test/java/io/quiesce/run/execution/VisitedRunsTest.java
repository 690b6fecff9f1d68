package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class VisitedRunsTest {

    private final VisitedRuns known = new VisitedRuns();

    @Test
    void aRunIsNewOnlyAtItsFirstVisit() {
        assertThat(known.register("a")).isTrue();
        assertThat(known.register("a")).isFalse();
        assertThat(known.register("b")).isTrue();
    }

    @Test
    void remembersWhatWasTriedOfEachRunByItself() {
        known.register("a");
        known.stopsTried("a").add("a.n1.act");
        known.stopsTried("b").add("b.n1.act");

        assertThat(known.stopsTried("a")).containsExactly("a.n1.act");
        assertThat(known.runIds()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void forgetsRunsThatAreOverAndWhatWasTriedOfThem() {
        known.register("a");
        known.stopsTried("a").add("a.n1.act");
        known.register("b");
        known.stopsTried("b").add("b.n1.act");

        known.removeEnded(asked -> {
            assertThat(asked).containsExactlyInAnyOrder("a", "b");
            return Set.of("b");
        });

        assertThat(known.runIds()).containsExactly("b");
        assertThat(known.stopsTried("b")).containsExactly("b.n1.act");
        assertThat(known.register("a")).as("it is met as if for the first time").isTrue();
        assertThat(known.stopsTried("a")).isEmpty();
    }

    @Test
    void keepsARunThatIsAddedWhileEndedRunsAreForgotten() {
        known.register("a");

        known.removeEnded(asked -> {
            known.register("c");
            return Set.of();
        });

        assertThat(known.runIds()).containsExactly("c");
    }
}
