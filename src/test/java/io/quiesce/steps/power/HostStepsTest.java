package io.quiesce.steps.power;

import static io.quiesce.run.step.FailureAssert.assertThatFailure;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.steps.machines.ApprovedRun.ID;
import static io.quiesce.steps.support.StepFailureReason.SHUTDOWN_NOT_REQUESTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.MachinesInMemory;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.applications.HaltAgainFixture;
import io.quiesce.steps.machines.ApprovedRun;
import io.quiesce.steps.machines.BlockerWait;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.StackSupport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostStepsTest {

    private static final String SHUTDOWN = ".*shutdown -h now.*";

    private static final String BLOCKERS = ".*'end of blockers'\n";

    private final ApprovedRun run = new ApprovedRun();
    private final NodeMachines machines = MachinesInMemory.at(Clock.systemUTC());

    @TempDir
    Path folder;

    /** A stack on which nothing may go off yet. */
    private record Unflushed(Stack stack) implements StackSupport {

        @Override
        public Optional<Failure> checkPowerOffPreconditions(Run context, Collection<Target> going) {
            return Optional.of(Failure.of(FLUSH_UNFINISHED, "Power off nodes", "A volume is not flushed.")
                    .withObjects(List.of("vp/a")));
        }
    }

    @BeforeEach
    void nothingBlocks() {
        run.hosts.when(BLOCKERS).prints("end of blockers\n");
    }

    private List<String> shutdowns(String node) {
        return run.hosts.lines(node).stream()
                .filter(line -> line.contains("shutdown -h now"))
                .toList();
    }

    private ShutDownHosts shutDown(StackSupport... stacks) {
        return new ShutDownHosts(
                machines,
                List.of(stacks),
                run.bmcs,
                new HostShutdownRequest(
                        run.presenceProbe,
                        run.decisions,
                        new EngineHost(folder.resolve("machine-id")),
                        new BlockerWait(run.settings)),
                HaltAgainFixture.of(run),
                new SpareNodes());
    }

    private Outcome waitUntilOff() {
        return new WaitUntilHostsAreOff(run.power).run(run.context(Instant.now()));
    }

    private void approved(NodeMachine... seen) {
        machines.save(ID, ApprovedRun.CLUSTER, List.of(seen));
        machines.approve(ID);
    }

    @Test
    void oneHostWithoutAnIdKeepsNoOtherOn() {
        approved(new NodeMachine("p1", "4711", "p1"), new NodeMachine("p2", "", "p2"));
        run.hosts.when(SHUTDOWN).prints("");

        Failure failure = run.fails(shutDown()).failure();

        assertThat(failure.objects()).containsExactly("p2");
        assertThat(shutdowns("p1")).hasSize(1);
        assertThat(shutdowns("p2")).isEmpty();

        run.skip(failure);
        run.hosts.when("p1", "true").isNotStarted(Reason.REFUSED);

        assertThat(waitUntilOff()).isEqualTo(Outcome.done(Map.of("hostsLeftOut", true)));
        assertThat(run.memory.get(NodeMemos.OFF)).containsExactly("p1");
        assertThat(shutdowns("p2")).isEmpty();
    }

    /** Only some pre-flight steps check whether Quiesce runs on a node. */
    @Test
    void theMachineOfQuiesceItselfIsNeverAskedToGoOff() throws IOException {
        Files.writeString(folder.resolve("machine-id"), "4712\n");
        approved(new NodeMachine("p1", "4711", "p1"), new NodeMachine("p2", "4712", "p2"));
        run.hosts.when(SHUTDOWN).prints("");

        assertThatFailure(run.fails(shutDown()).failure())
                .hasReason(SHUTDOWN_NOT_REQUESTED)
                .isOn("p2");
        assertThat(shutdowns("p1")).hasSize(1);
        assertThat(shutdowns("p2")).isEmpty();
    }

    /** The phase comes back to the step after a skip. */
    @Test
    void whoSkipsWhatIsOwedLeavesTheHostsOn() {
        approved(new NodeMachine("p1", "4711", "p1"), new NodeMachine("p2", "4712", "p2"));
        run.hosts.when(SHUTDOWN).prints("");

        Failure failure =
                run.fails(shutDown(new Unflushed(Stack.called("plain")))).failure();
        run.skip(failure);

        assertThat(failure.objects()).containsExactly("p1", "p2");
        assertThat(shutDown().run(run.context(Instant.now()))).isEqualTo(Outcome.done());
        assertThat(run.hosts.lines()).isEmpty();
    }

    @Test
    void aHostThatMayStayOffIsNotWaitedFor() {
        SwitchOnHosts switchOn =
                new SwitchOnHosts(new SwitchOnRequest(run.presenceProbe, run.bmcs, run.rebootDetector));
        run.memory.add(NodeMemos.OFF, List.of("p2"));
        run.hosts.when("p1", "true").prints("").when("p2", "true").isNotStarted(Reason.UNREACHABLE);

        run.skip(run.fails(switchOn).failure());

        assertThat(switchOn.run(run.context(Instant.now()))).isEqualTo(Outcome.done());
        assertThat(new WaitUntilHostsAnswer(run.power).run(run.context(Instant.now())))
                .isEqualTo(Outcome.done(Map.of("hostsLeftOut", true)));
        assertThat(run.memory.get(NodeMemos.OFF))
                .as("hosts that need not be shut down again")
                .isEmpty();
    }
}
