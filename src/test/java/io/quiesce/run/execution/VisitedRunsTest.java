package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class VisitedRunsTest {

    private final VisitedRuns known = new VisitedRuns();

    @Test
    void aRunIsNewOnlyAtItsFirstVisit() {
        assertThat(known.meet("a")).isTrue();
        assertThat(known.meet("a")).isFalse();
        assertThat(known.meet("b")).isTrue();
    }

    @Test
    void remembersWhatWasTriedOfEachRunByItself() {
        known.meet("a");
        known.stopsTried("a").add("a.n1.act");
        known.stopsTried("b").add("b.n1.act");

        assertThat(known.stopsTried("a")).containsExactly("a.n1.act");
        assertThat(known.runIds()).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void forgetsRunsThatAreOverAndWhatWasTriedOfThem() {
        known.meet("a");
        known.stopsTried("a").add("a.n1.act");
        known.meet("b");
        known.stopsTried("b").add("b.n1.act");

        known.forgetWhatIsOver(asked -> {
            assertThat(asked).containsExactlyInAnyOrder("a", "b");
            return Set.of("b");
        });

        assertThat(known.runIds()).containsExactly("b");
        assertThat(known.stopsTried("b")).containsExactly("b.n1.act");
        assertThat(known.meet("a")).as("it is met as if for the first time").isTrue();
        assertThat(known.stopsTried("a")).isEmpty();
    }

    @Test
    void keepsARunThatIsAddedWhileEndedRunsAreForgotten() {
        known.meet("a");

        known.forgetWhatIsOver(asked -> {
            known.meet("c");
            return Set.of();
        });

        assertThat(known.runIds()).containsExactly("c");
    }
}
