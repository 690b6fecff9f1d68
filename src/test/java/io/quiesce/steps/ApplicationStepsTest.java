package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.work.Assignment;
import io.quiesce.work.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ApplicationStepsTest {

    private final ApprovedRun run = new ApprovedRun();

    private HaltApplications halt(Duration later) {
        return new HaltApplications(
                run.plans,
                run.nodes,
                run.records,
                run.settings,
                run.fanOut,
                run.kept.transcript(),
                Clock.offset(Clock.systemUTC(), later));
    }

    @Test
    void whatMayRunIsNotStarted() {
        run.records.halted(ApprovedRun.ID, new HaltedApplication("p1", "db"));
        run.records.halted(ApprovedRun.ID, new HaltedApplication("p2", "db"));
        run.hosts.when("p1", "db running").exits(127, "", "db: not found");
        run.hosts.when("p2", "db running").hangs();

        Outcome.Failed failed = run.fails(new StartApplications(run.plans, run.nodes, run.records, run.fanOut));

        assertThat(failed.failure().text())
                .contains("p1: whether the application db runs is not known", "p2: no answer");
        assertThat(run.hosts.lines()).containsOnly("db running");
    }

    /** As {@code timeout 5 systemctl is-active db} ends on a host that is too busy to answer. */
    @Test
    void haltingFailsIfTheApplicationStateIsUnknown() {
        run.hosts.when("db running").exits(124, "", "").when("web running").exits(1, "", "");

        Outcome.Failed failed = run.fails(halt(Duration.ZERO));

        assertThat(failed.failure().text()).contains("p1: whether the application db runs is not known");
    }

    @Test
    void eachApplicationHasItsOwnTimeToHalt() {
        run.hosts.when("db running").exits(1, "", "");
        run.hosts.when("web running").prints("");
        run.hosts.when("web halt").prints("");
        Assignment begunLongAgo = run.assignment(Instant.now().minus(Duration.ofMinutes(10)));

        assertThat(halt(Duration.ZERO).run(begunLongAgo)).isInstanceOf(Outcome.Again.class);
        assertThat(halt(Duration.ofMinutes(6)).run(begunLongAgo))
                .isInstanceOfSatisfying(
                        Outcome.Failed.class,
                        failed -> assertThat(failed.failure().text()).contains("web still runs"));
    }
}
