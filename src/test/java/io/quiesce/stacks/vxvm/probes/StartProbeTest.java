package io.quiesce.stacks.vxvm.probes;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.cluster.StartState;
import io.quiesce.stacks.vxvm.plan.ClusterStart;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node shows between its boot and a formed cluster, and what a person is told about it. */
class StartProbeTest {

    private static final String NO_PORTS = "GAB Port Memberships\n" + "=".repeat(63);
    private static final String SEEDED = NO_PORTS + "\nPort a gen 967901 membership 01";
    private static final Reading<StartState> OFF = new StartProbe(new ScriptedCommandRunner()
                    .when(".*")
                    .by((_, _) -> new CommandResult.NotStarted(CommandResult.Reason.UNREACHABLE, "no route to host")))
            .read(new Target("vx", "b"));

    private final Framed node = new Framed()
            .part("hostname", "a.example.org")
            .part("ports", SEEDED + "\nPort b gen 967902 membership 01")
            .part("gabtab", "/sbin/gabconfig -c -n2")
            .part("drivers", "LLT_START=1\nGAB_START=1\nVXFEN_START=1")
            .part("summary", summary("RUNNING"))
            .part("readonly", "1")
            .part("clusters", "east");

    private static String summary(String state) {
        return "-- SYSTEM STATE\n-- System State Frozen\nA  a %s 0\nA  b RUNNING 0".formatted(state);
    }

    private Reading<StartState> read() {
        return new StartProbe(node.runner()).read(new Target("vx", "a"));
    }

    private ClusterStart besideANodeThatIsOff(String... dispensable) {
        return ClusterStart.of(Map.of("a", read(), "b", OFF), List.of(dispensable));
    }

    private void stopVcs() {
        node.part("summary", 1, "VCS ERROR V-16-1-10600 Cannot connect to VCS engine");
    }

    @ParameterizedTest
    @CsvSource({
        "/sbin/gabconfig -c -n4, 4",
        "gabconfig -c -n 12, 12",
        "/sbin/gabconfig -cn3 # -n9, 3",
        "/sbin/gabconfig -c -x, 1",
        "/sbin/gabconfig -c, 0",
        "'# gabconfig -c -n2', 0"
    })
    void readsHowManyNodesSeed(String line, int nodes) {
        node.part("gabtab", line);

        assertThat(read().orElseThrow().seedsWith().orElse(0)).isEqualTo(nodes);
    }

    @Test
    void namesTheDriversThatDoNotFollowTheHostButNotAnUnusedFencing() {
        node.part("drivers", "# LLT_START=0\nLLT_START=1\nGAB_STOP=\"0\"\nVXFEN_START=0");
        assertThat(read().orElseThrow().driversOff()).containsExactly("GAB_STOP=0", "VXFEN_START=0");

        node.part("ports", SEEDED);
        assertThat(read().orElseThrow().driversOff()).containsExactly("GAB_STOP=0");
    }

    @Test
    void aPersonIsAskedAtOnceIfGabLacksANodeEvenOneThatWasSkipped() {
        node.part("ports", NO_PORTS);
        stopVcs();

        ClusterStart start = besideANodeThatIsOff("b");

        assertThat(read().orElseThrow().lacksEngine()).isFalse();
        assertThat(start.needsPerson()).isTrue();
        assertThat(start.obstacles())
                .isEqualTo(Map.of("a", "GAB has not seeded, and needs 2 nodes", "b", "it does not answer"));
        assertThat(start.advice()).contains("gabconfig -x", "split brain");
    }

    @Test
    void aSeededClusterGoesOnWithoutASkippedNodeOnly() {
        assertThat(besideANodeThatIsOff("b").obstacles()).isEmpty();
        assertThat(besideANodeThatIsOff().obstacles()).containsOnlyKeys("b");
    }

    @Test
    void vcsIsNotStartedBeforeFencing() {
        stopVcs();
        assertThat(read().orElseThrow().lacksEngine()).isTrue();

        node.part("ports", SEEDED);
        assertThat(read().orElseThrow().lacksEngine()).isFalse();
        assertThat(besideANodeThatIsOff("b").obstacles()).containsEntry("a", "I/O fencing has not opened port b");
        assertThat(besideANodeThatIsOff("b").advice()).contains("vxfenclearpre", "lost data");
    }

    @Test
    void aStaleConfigurationIsLeftToAPerson() {
        node.part("summary", summary("STALE_ADMIN_WAIT"));

        ClusterStart start = besideANodeThatIsOff("b");

        assertThat(start.obstacles()).isEqualTo(Map.of("a", "VCS is STALE_ADMIN_WAIT"));
        assertThat(start.advice()).contains("hasys -force", "discards the configuration");
    }

    @Test
    void gabIsGivenTimeWhileEnoughNodesAnswer() {
        node.part("ports", NO_PORTS).part("gabtab", "/sbin/gabconfig -c -n1");
        assertThat(besideANodeThatIsOff().needsPerson()).isFalse();

        node.part("gabtab", "/sbin/gabconfig -c");
        assertThat(besideANodeThatIsOff().obstacles()).containsEntry("a", "GAB has not seeded, and needs a person");
    }

    @Test
    void theLogOfVcsIsNamedOnlyIfVcsIsNotReady() {
        assertThat(besideANodeThatIsOff().advice()).isEmpty();

        stopVcs();
        assertThat(besideANodeThatIsOff().advice()).contains("engine_A.log");
    }

    @Test
    void aClusterOfSkippedNodesHasNotFormed() {
        assertThat(ClusterStart.of(Map.of("b", OFF), List.of("b")).obstacles()).containsOnlyKeys("b");
    }
}
