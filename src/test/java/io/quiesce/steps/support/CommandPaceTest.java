package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandPaceTest {

    private static final Target A = new Target("c", "a");
    private static final Target B = new Target("c", "b");
    private static final Target C = new Target("c", "c");
    private static final List<Target> ALL = List.of(A, B, C);

    private final CommandProgress fresh = CommandProgress.from(Instant.EPOCH);
    private final CommandProgress afterA = fresh.ended(Instant.EPOCH, List.of("a"), Map.of("a", List.of("x")));

    private static CommandPace pace(String atOnce) {
        return new CommandPace(atOnce, Optional.empty(), Optional.empty(), List.of());
    }

    @Test
    void takesSoManyAtATimeUntilAllHadTheirTurn() {
        assertThat(pace("all").turn(ALL, fresh)).isEqualTo(ALL);
        assertThat(pace("1").turn(ALL, fresh)).containsExactly(A);
        assertThat(pace("1").turn(ALL, afterA)).containsExactly(B);
        assertThat(pace("2").turn(ALL, afterA)).containsExactly(B, C);
        assertThat(pace("9").turn(List.of(A), afterA)).isEmpty();
    }

    @Test
    void paceAnyEndsOnceOneNodeIsDone() {
        assertThat(pace("any").turn(ALL, fresh)).isEqualTo(ALL);
        assertThat(pace("any").turn(ALL, afterA)).isEmpty();
    }

    @Test
    void aBegunActStaysOnItsNodeEvenIfTheInventoryLostIt() {
        CommandProgress begun = fresh.withBegun(List.of("b"));

        assertThat(pace("any").turn(ALL, begun)).containsExactly(B);
        assertThat(pace("any").turn(List.of(A, C), begun)).containsExactly(B);
    }
}
