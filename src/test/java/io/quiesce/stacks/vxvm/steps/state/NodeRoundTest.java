package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Mounts;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.StepTries;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeRoundTest {

    private static final Command UNMOUNT = Mounts.unmount(new ClusterMount("dg/vol", "/data", "", false, "", "", ""));

    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();
    private final BmcsInMemory stores = new BmcsInMemory();
    private final StepTries tries = new StepTries(stores, "run", nodes);

    private NodeRound round(String attempt, int minutesLater) {
        Duration later = Duration.ofMinutes(minutesLater);
        VxvmSettings settings = new VxvmSettings(Duration.ofMinutes(10), Duration.ZERO);
        NodeRounds rounds = new NodeRounds(settings, tries.changes(later), new SpareNodes(), null, null);
        RunSources services = RunsInMemory.sources(stores, StepTries.clock(later));
        return new NodeRound(rounds, "Step", tries.context(attempt, services), new Target("vx", "vx1"), "vx1", null);
    }

    private Optional<Outcome> halt(Set<String> on, int minutesLater) {
        Application reports = new Application(
                "reports", "running", "halt", "start", Optional.of(on), Optional.of(Duration.ofHours(1)));
        NodeRound round = round("first", minutesLater);
        return round.change(Verb.HALT, reports, round::checkMayStop, Optional::empty);
    }

    @Test
    void aHaltGetsTheTimeoutOfItsApplication() {
        nodes.when("running").prints("").when("halt").hangs();
        halt(Set.of("vx1"), 0);
        nodes.when("running").exits(1, "", "");

        assertThat(halt(Set.of("vx1"), 59)).containsInstanceOf(Outcome.Again.class);
        assertThatFailure(halt(Set.of("vx1"), 61).orElseThrow())
                .hasReason(TIMED_OUT)
                .isOn("vx1");

        nodes.when("halt").prints("");
        assertThat(halt(Set.of("vx1"), 62)).isEmpty();
    }

    @Test
    void aNodeThatTheApplicationDoesNotNameIsSentNothing() {
        assertThat(halt(Set.of("vx2"), 0)).isEmpty();
        assertThat(nodes.asked()).isEmpty();
    }

    @Test
    void anUnmountIsWaitedForAlsoByARetry() {
        assertThat(round("first", 0).awaitEnd(UNMOUNT, "It")).isEmpty();
        nodes.when(".*umount /data").hangs();
        round("first", 0).send(UNMOUNT);

        assertThat(round("first", 9).awaitEnd(UNMOUNT, "It")).containsInstanceOf(Outcome.Again.class);
        assertThatFailure(round("first", 11).awaitEnd(UNMOUNT, "It").orElseThrow())
                .hasReason(TIMED_OUT);
        assertThat(round("retry", 0).awaitEnd(UNMOUNT, "It")).containsInstanceOf(Outcome.Again.class);

        nodes.when(".*umount /data").prints("");
        assertThat(round("retry", 0).awaitEnd(UNMOUNT, "It")).isEmpty();
        assertThat(nodes.asked().stream().map(asked -> asked.command().id()).distinct())
                .hasSize(1);
    }

    @Test
    void aWaitShowsItsObstacleUntilTheStepIsDone() {
        round("first", 1).againOrFailed("/data is still mounted.");
        round("first", 2).done();

        List<Sample> samples = tries.transcript().forRun("run").samples("changes");
        assertThat(samples).extracting(Sample::left).containsExactly(1L, 0L);
        assertThat(samples.get(0).sentence()).isEqualTo("vx1: /data is still mounted");
    }
}
