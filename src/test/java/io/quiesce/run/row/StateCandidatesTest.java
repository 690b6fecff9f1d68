package io.quiesce.run.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.row.StateCandidates.Kind;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StateCandidatesTest {

    private static final Kind SHUTDOWN = new Kind("racks", "hosts-shutdown", "End_HostsAreOff");
    private static final Kind CHECK = new Kind("racks", "health-check", "End_Healthy");

    private final StateCandidates candidates = new StateCandidates();

    @Test
    void repeatedRunsWithoutAPlanCountOnce() {
        add("check", 30, CHECK, false);
        add("shutdown", 2, SHUTDOWN, true);

        assertThat(candidates.ranked(5, Set.of())).containsExactly("check0", "shutdown0", "shutdown1");
    }

    @Test
    void theLatestOfAKindStaysHoweverOld() {
        add("shutdown", 100, SHUTDOWN, true);
        add("stop", 2, new Kind("racks/db-1", "stop-server", "End_ServerIsOff"), true);

        assertThat(candidates.ranked(2, Set.of())).containsExactly("shutdown0", "shutdown1", "stop0");
        assertThat(candidates.ids()).hasSize(StateCandidates.LATEST + 1);
    }

    @Test
    void idleRunsComeLast() {
        add("shutdown", 3, SHUTDOWN, true);

        assertThat(candidates.ranked(5, Set.of("shutdown0"))).containsExactly("shutdown1", "shutdown2", "shutdown0");
    }

    @Test
    void anIdleRunIsLeftOutIfThereAreEnoughOthers() {
        add("rejected", 1, new Kind("racks", "hosts-shutdown", null), true);
        add("shutdown", 2, SHUTDOWN, true);

        assertThat(candidates.ranked(2, Set.of("rejected0"))).containsExactly("shutdown0", "shutdown1");
    }

    private void add(String name, int runs, Kind kind, boolean hasPlan) {
        for (int run = 0; run < runs; run++) {
            candidates.addOlder(name + run, kind, hasPlan);
        }
    }
}
