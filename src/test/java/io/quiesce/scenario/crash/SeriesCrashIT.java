package io.quiesce.scenario.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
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
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Engines are killed during a rolling reboot. Each host is still patched and rebooted exactly once, and never two at a
 * time. Each kill costs the start of an engine, so the steps that both hosts have are killed for the first one only.
 */
@Tag(Part.CRASH)
class SeriesCrashIT {

    private static final String RUNBOOK = "hosts-rolling-reboot";

    private static final String IN_THE_REBOOT = "run.db-1/Call_Reboot/Task_RebootHosts";

    /** The run of db-1 has ended, and the start of the next one is not committed. */
    private static final String BETWEEN_THE_HOSTS = "run.db-2/none/Task_TakeLease";

    private static final Set<String> EACH_STEP = Set.of(RUNBOOK + "/", "plan.db-1/", "run.db-1/", BETWEEN_THE_HOSTS);

    /** These are killed at their change. The lab starts the application at the boot, so its start changes nothing. */
    private static final Set<String> CHANGING = Set.of("Task_HaltApplications", "Task_PatchHosts", "Task_RebootHosts");

    private static final Journey SERIES = new Journey(
            RUNBOOK,
            RUNBOOK,
            "hosts-lab",
            Map.of("patch", true),
            Map.of("Task_ApprovePlan", Journey.one("approve")),
            "End_NodesAreRebooted",
            Journey.NOTHING);

    @TempDir
    Path directory;

    @Test
    void theOnlyEngineIsKilledInEachStepWhenAHostHasAnswered() {
        Result result = survive("ANSWERED", EACH_STEP, Store.H2);

        assertThat(result.killed()).contains(IN_THE_REBOOT, BETWEEN_THE_HOSTS);
        assertThat(result.visited().keySet())
                .filteredOn(step -> !step.contains(".db-2/"))
                .hasSizeGreaterThan(15)
                .isSubsetOf(result.killed());
    }

    /** Each kill also costs the wait for the take-over, so these are only the most delicate steps. */
    @Test
    void oneOfTwoEnginesIsKilledWhileAHostWorksAndBetweenTheHosts() {
        Set<String> steps = Set.of(
                "plan.db-1/none/Task_TakeLease",
                "run.db-1/Call_Reboot/Task_PatchHosts",
                IN_THE_REBOOT,
                "run.db-1/none/Task_CheckForSkips",
                BETWEEN_THE_HOSTS);

        assertThat(survive("SENT", steps, Store.TWO_ENGINES).killed()).containsExactlyInAnyOrderElementsOf(steps);
    }

    private Result survive(String moment, Set<String> steps, Store store) {
        Route route = new Route(SERIES.cluster(), List.of(SERIES));
        Plan plan = new Plan(moment, 0, CHANGING, steps, false, 0, store, 0);
        try (CrashScenario scenario = new CrashScenario(directory, List.of(route), plan)) {
            Result result = scenario.go();
            System.out.println(result);

            assertThat(result.faults()).as("after kills at %s", result.killed()).isEmpty();
            assertThat(scenario.hosts().effects())
                    .extracting(effect -> effect.node() + " " + effect.effect())
                    .containsExactly(
                            "db-1 service stopped",
                            "db-1 kernel installed",
                            "db-1 reboot requested",
                            "db-1 node off",
                            "db-1 node on",
                            "db-2 kernel installed",
                            "db-2 reboot requested",
                            "db-2 node off",
                            "db-2 node on");
            assertThat(JdbcClient.create(scenario.dataSource())
                            .sql("select count(*) from child_run")
                            .query(Long.class)
                            .single())
                    .as("a plan-only run and a real one for each host")
                    .isEqualTo(4);
            return result;
        }
    }
}
