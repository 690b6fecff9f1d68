package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.NOT_IN_INVENTORY;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.NodeToRestore;
import io.quiesce.stacks.vxvm.steps.state.PeerApplications;
import io.quiesce.stacks.vxvm.steps.state.ReturnActions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Restores the groups, then the applications, each in the reverse of the order in which they were halted. */
@Described(
        name = "Bring groups back",
        version = 4,
        text = "Restores the services that the leave stopped or moved. First it brings back the service groups that"
                + " mount nothing, children before parents. VCS switches such a group back or brings it online. Then"
                + " the step starts the other applications. It leaves alone what runs already.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = "mountFileSystems")
@Component
record BringGroupsBack(NodeRounds rounds) implements Step {

    private static final String SKIPPING =
            "Services that are not restored yet stay where they are. A service group that is offline stays down.";

    @Override
    public Outcome run(Run run) {
        List<NodeToRestore> nodes = RestoreLookup.find(run);
        Function<NodeToRestore, NodeRound> roundOf =
                taken -> rounds.round(this, run, taken.node()).skippedBy(SKIPPING);
        return RestoreLookup.inTurn(
                        nodes,
                        roundOf,
                        false,
                        taken -> GroupRound.advance(
                                roundOf.apply(taken),
                                taken.groupWork(),
                                taken.groupWork().requests(false)))
                .or(() -> ReturnActions.applicationStarts(
                                withLateHalts(run, nodes),
                                run.findCluster().map(Cluster::applications).orElse(List.of()))
                        .filter(turn -> !run.participants().leftOut().contains(turn.work()))
                        .flatMap(turn -> start(roundOf.apply(turn.node()), turn.work()).stream())
                        .findFirst())
                .or(() -> nodes.stream()
                        .flatMap(taken -> new PeerApplications(roundOf.apply(taken))
                                .start(taken.groupWork().peerApplications()).stream())
                        .findFirst())
                .orElseGet(() -> GroupRound.done(run));
    }

    private List<NodeToRestore> withLateHalts(Run run, List<NodeToRestore> nodes) {
        return nodes.stream()
                .map(taken -> new NodeToRestore(
                        taken.node(),
                        taken.host(),
                        rounds.nodeChanges().withLateHalts(run.clusterName(), run.id(), taken.record())))
                .toList();
    }

    private static Optional<Outcome> start(NodeRound round, String name) {
        Optional<Application> application = application(round.run(), name);
        if (application.isEmpty()) {
            return Optional.of(round.failed(
                    NOT_IN_INVENTORY, "%s was stopped and is not in the inventory any more.".formatted(name)));
        }
        if (!application.get().mayRunOn(round.node().node())) {
            return Optional.of(round.failed(
                    NOT_IN_INVENTORY,
                    "%s was stopped on this node, which the inventory no longer names for it.".formatted(name)));
        }
        return round.startApplication(application.get());
    }

    private static Optional<Application> application(Run run, String name) {
        return run.findCluster().map(Cluster::applications).orElse(List.of()).stream()
                .filter(application -> application.name().equals(name))
                .findFirst();
    }
}
