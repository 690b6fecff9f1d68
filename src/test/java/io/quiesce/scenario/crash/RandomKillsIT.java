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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Engines are killed at random times while all four stacks work. The hosts see the same as without a kill. */
@Tag(Part.CRASH)
class RandomKillsIT {

    private static final int KILLS = Integer.getInteger("crash.kills", 12);
    private static final long SEED = Long.getLong("crash.seed", 1);

    private static final String HOSTS = "hosts-lab";
    private static final String CEPH = "ceph-lab";
    private static final String OVS = "ovs-lab-systemd";
    private static final String VERITAS = "vx-lab";

    private static final List<Route> ROUTES = List.of(
            new Route(
                    HOSTS,
                    List.of(
                            usual(HOSTS, "hosts-rolling-reboot", Map.of("patch", true), "End_NodesAreRebooted"),
                            usual(HOSTS, "hosts-shutdown", Map.of(), "End_HostsAreOff"),
                            usual(HOSTS, "hosts-restart", Map.of(), "End_HostsAreBack"))),
            new Route(
                    CEPH,
                    List.of(
                            usual(CEPH, "ceph-reboot-host", patching("ce-4"), "End_HostIsBack"),
                            usual(CEPH, "ceph-shutdown", Map.of(), "End_ClusterIsOff"),
                            usual(CEPH, "ceph-restart", Map.of(), "End_ClusterIsBack"))),
            new Route(
                    OVS,
                    List.of(
                            usual(OVS, "open-vstorage-shutdown", Map.of(), "End_EnvironmentIsOff"),
                            usual(OVS, "open-vstorage-restart", Map.of(), "End_EnvironmentIsBack"))),
            new Route(
                    VERITAS,
                    List.of(
                            usual(VERITAS, "vxvm-clean-leave", Map.of("node", "vx-3"), "End_NodeHasLeftCleanly"),
                            usual(VERITAS, "vxvm-rejoin", Map.of("node", "vx-3"), "End_NodeIsBack"),
                            usual(VERITAS, "vxvm-reboot-node", patching("vx-3"), "End_NodeIsBack"))));

    private static Result unharmed;

    @BeforeAll
    static void runWithoutKills(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        unharmed = run(directory, Plan.unharmed(Store.H2));

        assertThat(unharmed.faults()).isEmpty();
        assertThat(unharmed.effects())
                .containsEntry("db-2: reboot requested db-2", 1L)
                .containsEntry("ce-4: reboot requested ce-4", 1L)
                .containsEntry("os-e1: shutdown requested os-e1", 1L)
                .containsEntry("vx-3: reboot requested vx-3", 1L);
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "TWO_ENGINES"})
    void nothingIsLostAndNothingIsDoneTwice(Store store, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        Result result = run(directory, new Plan(KILLS, store, SEED, List.of()));

        assertThat(result.faults()).as("after kills at %s", result.killed()).isEmpty();
        assertThat(result.killed()).as("interrupted steps").isNotEmpty();
        assertThat(result.effects()).containsExactlyInAnyOrderEntriesOf(unharmed.effects());
    }

    private static Result run(Path directory, Plan plan) {
        try (CrashScenario scenario = new CrashScenario(directory, ROUTES, plan)) {
            return scenario.go();
        }
    }

    private static Map<String, Object> patching(String node) {
        return Map.of("node", node, "patch", true);
    }
}
