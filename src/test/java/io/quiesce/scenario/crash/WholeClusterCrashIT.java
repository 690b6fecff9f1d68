package io.quiesce.scenario.crash;

import static io.quiesce.scenario.crash.Journey.usual;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.crash.CrashScenario.Plan;
import io.quiesce.scenario.crash.CrashScenario.Result;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.scenario.crash.Journey.Route;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The engine is killed in each step of a Veritas shutdown and restart that sends a change. */
@Tag(Part.CRASH)
class WholeClusterCrashIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path first;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path second;

    @Test
    void underVcsTheHostsSeeTheSameAsWithoutAKill() {
        assertSameEffects(
                "vx-lab",
                List.of(
                        "Task_HaltServiceGroups",
                        "Task_HaltOtherApplications",
                        "Task_UnmountFileSystems",
                        "Task_LeaveCluster",
                        "Task_CloseGabPorts",
                        "Task_ShutDownHosts",
                        "Task_SwitchOnHosts",
                        "Task_FormCluster",
                        "Task_MountFileSystems",
                        "Task_BringGroupsBack"));
    }

    /** Only here must the nodes be asked to join. */
    @Test
    void withoutAMonitorTheHostsSeeTheSameAsWithoutAKill() {
        assertSameEffects("vx-lab-bare", List.of("Task_LeaveCluster", "Task_JoinCluster"));
    }

    private void assertSameEffects(String cluster, List<String> steps) {
        Result unharmed = run(first, cluster, Plan.unharmed(Store.H2));
        assertThat(unharmed.faults()).isEmpty();

        Result result = run(second, cluster, new Plan(steps.size(), Store.H2, 0, steps));

        assertThat(result.faults()).as("after kills at %s", result.killed()).isEmpty();
        assertThat(result.killed())
                .map(step -> step.substring(step.lastIndexOf('/') + 1))
                .containsAll(steps);
        assertThat(withoutElections(result)).containsExactlyInAnyOrderEntriesOf(withoutElections(unharmed));
    }

    /** Which node boots last, joins first or mounts first is a race. */
    private static Map<String, Long> withoutElections(Result result) {
        Map<String, Long> effects = new TreeMap<>(result.effects());
        effects.keySet().removeIf(effect -> effect.matches(".*: (seeded|master moved|primary moved) .*"));
        return effects;
    }

    private static Result run(Path directory, String cluster, Plan plan) {
        Route route = new Route(
                cluster,
                List.of(
                        usual(cluster, "vxvm-shutdown", Map.of(), "End_ClusterIsOff"),
                        usual(cluster, "vxvm-restart", Map.of(), "End_ClusterIsBack")));
        try (CrashScenario scenario = new CrashScenario(directory, List.of(route), plan)) {
            return scenario.go();
        }
    }
}
