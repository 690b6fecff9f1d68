package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;

import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.applications.SecondCopyGuard;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Restores the groups, then the applications, each in the reverse of the order in which they were halted. */
@Described(
        name = "Bring groups back",
        version = 3,
        text = "Restores the services that the leave stopped or moved. First it brings back the service groups that"
                + " mount nothing, children before parents. VCS switches such a group back or brings it online. Then"
                + " the step starts the other applications. It leaves alone what runs already.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        destructive = true,
        plan = true,
        needs = "mountFileSystems")
@Component
final class BringGroupsBack implements Step {

    private static final String SKIPPING =
            "Services that are not restored yet stay where they are. A service group that is offline stays down.";

    private final RestoreLookup restoreLookup;
    private final NodeRounds rounds;
    private final SecondCopyGuard guard;

    BringGroupsBack(RestoreLookup restoreLookup, NodeRounds rounds, SecondCopyGuard guard) {
        this.restoreLookup = restoreLookup;
        this.rounds = rounds;
        this.guard = guard;
    }

    @Override
    public Outcome run(StepContext context) {
        NodeToRestore taken = restoreLookup.find(context);
        NodeRound round = rounds.round(this, context, taken.node()).skippedBy(SKIPPING);
        List<GroupMove> moves = taken.record().groups();
        return GroupRound.advance(round, GroupRequest.returning(moves, taken.host(), false), moves)
                .orElseGet(() -> startNextApplication(
                        round,
                        rounds.nodeChanges().withLateHalts(taken.node().cluster(), context.runId(), taken.record())));
    }

    private Outcome startNextApplication(NodeRound round, LeaveRecord record) {
        for (String name : LeaveRecord.lastFirst(record.applications())) {
            Optional<Application> application = application(round.context(), name);
            if (application.isEmpty()) {
                return round.failed(
                        NOT_IN_INVENTORY, "%s was stopped and is not in the inventory any more.".formatted(name));
            }
            if (!application.get().mayRunOn(round.node().node())) {
                return round.failed(
                        NOT_IN_INVENTORY,
                        "%s was stopped on this node, which the inventory no longer names for it.".formatted(name));
            }
            Optional<Outcome> unfinished = round.change(
                    Verb.START,
                    application.get(),
                    () -> guard.veto(
                            round.context(), application.get(), round.node().node()));
            if (unfinished.isPresent()) {
                return unfinished.get();
            }
            round.closeChange(ChangeKind.APPLICATION, name);
        }
        return GroupRound.done(round);
    }

    private static Optional<Application> application(StepContext context, String name) {
        return context.findCluster().map(Cluster::applications).orElse(List.of()).stream()
                .filter(application -> application.name().equals(name))
                .findFirst();
    }
}
