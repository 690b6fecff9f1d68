package io.quiesce.steps.support;

import static io.quiesce.plan.Finding.informs;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StillHaltedTest {

    private static final HaltedApplication ON_N1 = new HaltedApplication("n1", "db");
    private static final HaltedApplication ON_N2 = new HaltedApplication("n2", "db");
    private static final HaltedApplication WEB = new HaltedApplication("n1", "web");

    private static DrawnRecord halted(HaltedApplication... some) {
        DrawnRecord record = DrawnRecord.EMPTY;
        for (HaltedApplication one : some) {
            record = record.withHalted(one);
        }
        return record;
    }

    private static DrawnRecord started(HaltedApplication... some) {
        return DrawnRecord.EMPTY.withStarted(List.of(some));
    }

    @Test
    void listsHaltedApplicationsThatNoRunHasStartedSince() {
        assertThat(StillHalted.of(List.of(started(WEB), halted(ON_N1, ON_N2, WEB))))
                .isEqualTo(new StillHalted(List.of(ON_N1, ON_N2), List.of()));
        assertThat(StillHalted.of(List.of(halted(WEB), started(WEB), halted(WEB)))
                        .last())
                .containsExactly(WEB);
    }

    /** Somebody had started it by hand on the other node. */
    @Test
    void anApplicationThatWasMovedIsStartedOnlyWhereItRanLast() {
        StillHalted moved = StillHalted.of(List.of(halted(ON_N2), halted(ON_N1, WEB)));

        assertThat(moved).isEqualTo(new StillHalted(List.of(ON_N2, WEB), List.of(ON_N1)));
        assertThat(moved.findings("Start"))
                .containsExactly(
                        informs("Start", ApplicationCode.STILL_HALTED, List.of("db on n2", "web on n1")),
                        informs("Start", ApplicationCode.HALTED_ELSEWHERE_LATER, "db on n1"));
        assertThat(StillHalted.of(List.of(started(ON_N2), halted(ON_N2), halted(ON_N1))))
                .as("once it runs again")
                .isEqualTo(new StillHalted(List.of(), List.of()));
    }

    @Test
    void anApplicationHaltedAgainAfterItsStartCountsAsHalted() {
        DrawnRecord twice = halted(WEB).withStarted(List.of(WEB)).withHalted(WEB);

        assertThat(StillHalted.of(List.of(twice)).last()).containsExactly(WEB);
    }
}
