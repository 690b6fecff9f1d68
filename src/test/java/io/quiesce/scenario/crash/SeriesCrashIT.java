package io.quiesce.scenario.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.crash.CrashScenario.Plan;
import io.quiesce.scenario.crash.CrashScenario.Result;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.scenario.crash.Journey.Route;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Engines are killed during a rolling reboot. Each host still reboots exactly once, and never two at a time. */
@Tag("matrix")
@Tag("crash")
class SeriesCrashIT {

    private static final String RUNBOOK = "hosts-rolling-reboot";

    /** The last one ends the run of a host, so its kill falls between two hosts. */
    private static final Set<String> STEPS =
            Set.of("Task_PlanSeries", "Task_RunSeries", "Task_RebootHosts", "Task_CheckForSkips");

    private static final Journey SERIES = new Journey(
            RUNBOOK,
            RUNBOOK,
            "hosts-lab",
            Map.of(),
            Map.of("Task_ApprovePlan", Journey.one("approve")),
            "End_NodesAreRebooted",
            Journey.NOTHING);

    @TempDir
    Path directory;

    @Test
    void oneEngineIsKilledAfterEachStep() {
        assertThat(survive(new Plan("AFTER", 0, Set.of(), STEPS, false, 0, Store.H2, 0))
                        .killed())
                .hasSameSizeAs(STEPS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BEFORE", "AFTER"})
    void twoEnginesAreKilledAtEveryStep(String moment) {
        assertThat(survive(new Plan(moment, 0, Set.of(), Set.of(), false, 0, Store.TWO_ENGINES, 0))
                        .deaths())
                .isPositive();
    }

    private Result survive(Plan plan) {
        Route route = new Route(SERIES.cluster(), List.of(SERIES));
        try (CrashScenario scenario = new CrashScenario(directory, List.of(route), plan)) {
            Result result = scenario.go();

            assertThat(result.faults()).isEmpty();
            assertThat(result.effects())
                    .containsEntry("db-1: reboot requested db-1", 1L)
                    .containsEntry("db-2: reboot requested db-2", 1L);
            JdbcClient jdbc = JdbcClient.create(scenario.dataSource());
            assertThat(jdbc.sql("select count(*) from child_run")
                            .query(Long.class)
                            .single())
                    .as("a plan-only run and a real one for each host")
                    .isEqualTo(4);
            assertThat(jdbc.sql(
                                    """
                                    select b.started_at >= a.ended_at from child_run a, child_run b
                                    where a.turn = 'run/1/db-1' and b.turn = 'run/1/db-2'""")
                            .query(Boolean.class)
                            .single())
                    .as("one after the other")
                    .isTrue();
            return result;
        }
    }
}
