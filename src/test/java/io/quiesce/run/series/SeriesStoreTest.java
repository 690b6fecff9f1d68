package io.quiesce.run.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeriesStoreTest extends StoreFixture {

    private static final ClusterLock LOCK =
            new ClusterLock("east", "run", "reboot", "olga", "patch day", Map.of("a", "b"), at(-1));
    private static final Pace PACE = new Pace(true, Duration.ofMinutes(1), null);
    private static final Turn TURN = new Turn("n1", List.of("n1"), "");

    private final SeriesStore store = new SeriesStore(jdbc, new ChildRuns(jdbc, clock), transcript, clock);

    SeriesStoreTest() {
        store.saveTurns(LOCK, "planning", new Listing("patch", List.of(TURN), List.of(), List.of()), PACE);
    }

    private Series series() {
        return store.find("run").orElseThrow();
    }

    private TurnProgress turn() {
        return series().turns().get(0);
    }

    @Test
    void aTurnIsPlannedOnce() {
        assertThat(store.withTurnsToPlan("run", 5).orElseThrow().turns()).containsExactly(turn());

        store.markPlanned("run", "n1");
        assertThat(store.withTurnsToPlan("run", 5).orElseThrow().turns()).isEmpty();
        assertThat(store.findings("run")).isEmpty();
    }

    @Test
    void aRefusedTurnIsSkippedAndRequeued() {
        assertThat(store.begin("run", "n1")).isTrue();
        store.saveRefusal("run", "n1", "busy");
        assertThat(store.skip("run", turn(), "bob")).isTrue();

        assertThat(turn())
                .isEqualTo(new TurnProgress(
                        TURN, TurnState.SKIPPED, 1, null, null, "busy", new TurnProgress.Skip("bob", NOW)));
        assertThat(store.requeue("run", turn())).isTrue();
    }

    @Test
    void aSeriesPausesOnRequest() {
        store.markRunning("run");
        store.finish("run", "n1");
        assertThat(store.requestPause("run", "bob")).isTrue();
        new SeriesStore(jdbc, null, transcript, clockAt(1)).pause(series(), "work");

        assertThat(store.findPrevious("later", "east", "patch"))
                .contains(new Series(
                        "run",
                        "east",
                        "patch",
                        "planning",
                        PACE,
                        List.of(turn()),
                        NOW,
                        null,
                        new Series.Pause(at(1), "work"),
                        true));
        assertThat(store.neededRunIds()).containsExactly("run");
    }
}
