package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.stacks.openvstorage.node.Fixtures.toStop;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunningGuestsTest {

    private static final Target E1 = new Target("ovs", "e1");
    private static final Target E2 = new Target("ovs", "e2");
    private static final Target M1 = new Target("ovs", "m1");

    /** One VM runs on e1. The libvirt of e2 is dead, and m1 does not answer at all. */
    private static final RunningGuests SEEN = new RunningGuests(
            Map.of(
                    E1,
                    List.of(new VirtualMachine(
                            "web01",
                            Optional.empty(),
                            DomainState.RUNNING,
                            true,
                            false,
                            false,
                            Optional.of(List.of()),
                            false))),
            Map.of(
                    E2, new NotRead<>("libvirt did not answer", new Exited(1, Output.EMPTY, Output.EMPTY)),
                    M1, new NotRead<>("nothing was sent", new NotStarted(Reason.UNREACHABLE, "no route"))),
            false);

    @Test
    void aDeadLibvirtLeavesItUnknownUnlessItsNodeGoesDown() {
        assertThat(SEEN.upButUnread(Set.of())).isEqualTo(Map.of(E2, "libvirt did not answer"));
        assertThat(SEEN.upButUnread(Set.of("e2"))).isEmpty();
    }

    @Test
    void theRowsOfNodesThatAnswerAreThereThoughOthersDoNot() {
        List<MachineToStop> planned = List.of(
                toStop("e1", "web01", "running", true),
                toStop("e1", "db01", "running", true),
                toStop("e2", "wiki01", "running", true));
        ShutdownPlan plan = new ShutdownPlan(
                "ovs", "", planned, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Map.of(),
                List.of());

        assertThat(SEEN.rows(plan))
                .containsExactly(new DrainRow("web01", "e1", "running"), new DrainRow("wiki01", "e2", "not known"));
    }
}
