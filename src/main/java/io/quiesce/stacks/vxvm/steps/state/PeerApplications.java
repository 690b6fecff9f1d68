package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Application;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.applications.StoppedApplications;
import java.util.List;
import java.util.Optional;

/**
 * Stops the inventory's applications that use a group's mounts on a node that stays, and starts them again. Each method
 * returns nothing once its work is done. The open change names the run's node, whose rejoin starts the application.
 */
public record PeerApplications(NodeRound round) {

    /** Stops the move's applications that are among these holders, and sees each stop through that has begun. */
    Optional<Outcome> halt(GroupMove move, String node, List<Holder> holders) {
        return move.contents().applications().stream()
                .filter(one -> one.node().equals(node))
                .filter(one ->
                        isStopped(one) || holders.stream().anyMatch(holder -> PeerPreflight.isOf(one.name(), holder)))
                .flatMap(one -> find(one).stream())
                .flatMap(application -> halt(move, application, node).stream())
                .findFirst();
    }

    private Optional<Outcome> halt(GroupMove move, Application application, String node) {
        return round.forNode(node).change(Verb.HALT, application, Optional::empty, () -> {
            round.recordAndOpenChange(record -> record.withGroup(move));
            Remedy rejoin = new Remedy(Vxvm.REJOIN, round.node().node());
            StoppedApplications.recordStop(round.run(), application, node, rejoin);
            return Optional.empty();
        });
    }

    /** Starts those of the applications that a run has stopped. */
    public Optional<Outcome> start(List<PeerApplication> applications) {
        return applications.stream()
                .filter(this::isStopped)
                .flatMap(one -> find(one).flatMap(round.forNode(one.node())::startApplication).stream())
                .findFirst();
    }

    private boolean isStopped(PeerApplication one) {
        return round.rounds()
                .nodeChanges()
                .names(round.node().cluster(), one.node(), ChangeKind.APPLICATION)
                .contains(one.name());
    }

    private Optional<Application> find(PeerApplication one) {
        return round.run().cluster().applications().stream()
                .filter(application -> application.name().equals(one.name()) && application.mayRunOn(one.node()))
                .findFirst();
    }
}
