package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CurrentNodeStatesTest {

    private static final String LIST = ".*list --all.*";
    private static final String LOOK = ".*section services.*";
    private static final Target E1 = new Target("ovs", "e1");
    private static final Target B1 = new Target("ovs", "b1");
    private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1_700_000_000), ZoneOffset.UTC);

    private final ScriptedCommandRunner nodes = new ScriptedCommandRunner();

    /** Returns the probe output of a node of an early release, whose role follows from its units. */
    private static String node(String unit) {
        return """
                @clock 0
                |1700000000.0
                @id 0
                |id
                @os-id 1
                @hostname 0
                |n
                @init 0
                |init
                @files 1
                @store 1
                @services 0
                |%s|start/running|7
                @root 0
                |/dev/sda1 100 50 50 50%% /
                @up 1
                @end 0
                """.formatted(unit);
    }

    private CurrentNodeStates look(Target... targets) {
        RunSources services = RunsInMemory.sources(new BmcsInMemory(), CLOCK);
        return CurrentNodeStates.probe(
                List.of(targets),
                new Run(
                        new Origin("run", "work", "Task_Compare", "olga"),
                        Map.of(),
                        0,
                        Instant.EPOCH,
                        nodes,
                        services));
    }

    @Test
    void looksForVirtualMachinesWhereSomeMayRun() {
        nodes.when("e1", LOOK).prints(node("ovs-workers"));
        nodes.when("b1", LOOK).prints(node("alba-asdmanager"));
        nodes.when("e1", LIST).prints("@nfs 0\n@list 0\n@end 0\n");

        CurrentNodeStates now = look(E1, B1);

        assertThat(now.facts().values())
                .hasSize(2)
                .allSatisfy(reading -> assertThat(reading).isInstanceOf(Reading.Read.class));
        assertThat(now.machines()).containsOnlyKeys(E1);
        assertThat(now.machines().get(E1))
                .isEqualTo(new Reading.Read<>(new MachineListing(true, List.of(), new Reading.Read<>(Set.of()))));
    }

    @Test
    void asksASilentNodeNothingMore() {
        nodes.when("e1", LOOK).isNotStarted(Reason.UNREACHABLE);

        CurrentNodeStates now = look(E1);

        assertThat(now.facts().get(E1)).isInstanceOf(Reading.NotRead.class);
        assertThat(now.machines()).isEmpty();
        assertThat(nodes.lines()).hasSize(1);
    }

    @Test
    void anAnswerNobodyUnderstandsIsNotRead() {
        nodes.when("e1", LOOK).prints(node("odd unit"));

        Reading<NodeFacts> reading = look(E1).facts().get(E1);

        assertThat(reading)
                .isInstanceOfSatisfying(
                        Reading.NotRead.class,
                        failed -> assertThat(failed.why()).contains("odd unit"));
    }

    @Test
    void ofNoNodesNothingIsKnown() {
        assertThat(look().facts()).isEmpty();
        assertThat(nodes.lines()).isEmpty();
    }
}
