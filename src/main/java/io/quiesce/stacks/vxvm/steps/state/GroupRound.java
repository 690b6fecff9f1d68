package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends the requests for service groups one at a time, and waits for the effect of each. A slow start or stop is handed
 * to the phase <i>wait-for-groups</i>, after which the step runs again. A diagram without that loop waits in the step.
 */
@Described.Part(
        inputs = {
            @Described.Input(
                    name = "longWait",
                    label = "Wait for a slow group",
                    text =
                            "phase: the step ends with groupMoving, and the diagram must call wait-for-groups and then"
                                    + " repeat the step. step, or no value: the step waits, and fails after quiesce.vxvm.done-within.",
                    kind = InputKind.CHOICE,
                    choices = {"step", "phase"},
                    defaultValue = "step"),
            @Described.Input(
                    name = "awaitedRequest",
                    label = "Awaited request",
                    text = "As the step has set it before the wait.",
                    kind = InputKind.TEXT,
                    variable = true)
        },
        sets = {
            @Described.Sets(
                    name = "groupMoving",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if a service group is still starting or stopping"),
            @Described.Sets(name = "groupLimit", text = "how long to wait for that group before a person is asked"),
            @Described.Sets(
                    name = "awaitedRequest",
                    text = "the request that VCS is working on, so that it is not sent again")
        })
public record GroupRound(NodeRound round, Vcs vcs, List<GroupMove> begun) {

    /** Most groups start or stop within this time, and need no wait of their own. */
    private static final Duration BRIEF = Duration.ofSeconds(15);

    private static final Outcome.Done NOTHING_AWAITED =
            new Outcome.Done(Map.of("groupMoving", false, "awaitedRequest", ""), Map.of());

    /** Works on the first request that is not done; empty if all are. Probes VCS only if there is a request. */
    public static Optional<Outcome> advance(NodeRound round, List<GroupRequest> requests, List<GroupMove> begun) {
        return requests.isEmpty() ? Optional.empty() : advance(round, round.readServiceGroups(), requests, begun);
    }

    public static Optional<Outcome> advance(
            NodeRound round, Reading<Vcs> reading, List<GroupRequest> requests, List<GroupMove> begun) {
        if (reading instanceof Reading.NotRead<Vcs> silent) {
            return Optional.of(round.unanswered(silent));
        }
        GroupRound groups = new GroupRound(round, reading.orElseThrow(), begun);
        return requests.stream()
                .filter(request -> !groups.closeIfDone(request))
                .findFirst()
                .map(groups::workOn);
    }

    /** Ends a step whose requests are all done. */
    public static Outcome done(NodeRound round) {
        round.endWait();
        return NOTHING_AWAITED;
    }

    /** Returns whether the request is done, and then closes or updates its open change. */
    public boolean closeIfDone(GroupRequest request) {
        boolean isDone = request.isDone(vcs, begun);
        if (isDone && request.putsBack()) {
            round.closeChange(ChangeKind.GROUP, request.move().label());
        } else if (isDone && request.kind() == GroupRequest.Kind.START && begun.contains(request.move())) {
            round.rounds().nodeChanges().markArrived(round.context(), request.move());
        }
        return isDone;
    }

    /** Sends the request, or waits for it. After a failure, a person's retry sends it again. */
    public Outcome workOn(GroupRequest request) {
        String name = request.move().group();
        Outcome outcome = vcs.group(name)
                .map(group -> workOn(request, group))
                .orElseGet(() -> round.failed(
                        VxvmFailureReason.REQUEST_REFUSED, "VCS no longer has the service group %s.".formatted(name)));
        return outcome instanceof Outcome.Failed failed
                ? new Outcome.Failed(failed.failure(), failed.mayPass(), NOTHING_AWAITED)
                : outcome;
    }

    private Outcome workOn(GroupRequest request, ServiceGroup group) {
        if (!group.transitions(request.move().origin(request.host())).isEmpty()) {
            open(request);
            return awaitTransition(request, group);
        }
        return (request.takesAway() && group.isActive(request.move().origin(request.host()))
                        ? round.checkMayStop()
                        : Optional.<Outcome>empty())
                .or(() -> obstacle(request, group))
                .orElseGet(() -> send(request, group));
    }

    private Outcome awaitTransition(GroupRequest request, ServiceGroup group) {
        StepContext context = round.context();
        if (!"phase".equals(context.inputs().get("longWait"))
                || round.rounds().sinceLastRequest(context).compareTo(BRIEF) < 0) {
            return round.againOrFailed(VxvmStepSentences.stateOf(group));
        }
        round.endWait();
        boolean isOurs = wasAwaited(request) || sent(request.commandFor(group)).isPresent();
        return Outcome.done(Map.of(
                "groupMoving",
                true,
                "groupLimit",
                Waits.limit(context).toString(),
                "awaitedRequest",
                isOurs ? request.planned().line() : ""));
    }

    /**
     * Returns a failure if the request must not be sent. A fault at the target and a request without effect count as
     * temporary, because VCS may be about to start the group elsewhere.
     */
    private Optional<Outcome> obstacle(GroupRequest request, ServiceGroup group) {
        return request.frozenGroup(vcs)
                .map(name -> round.failed(VxvmFailureReason.GROUP_FROZEN, VxvmStepSentences.frozen(name)))
                .or(() -> request.obstacleAtTarget(vcs)
                        .or(() -> Optional.of("VCS has stopped working on the request")
                                .filter(any -> wasAwaited(request)))
                        .map(why -> round.disturbed(
                                VxvmFailureReason.GROUP_NOT_MOVED,
                                "The run cannot %s: %s. %s"
                                        .formatted(request.description(), why, VxvmStepSentences.stateOf(group)))))
                .or(() -> PeerMounts.failIfInUse(round, request, group));
    }

    private Outcome send(GroupRequest request, ServiceGroup group) {
        open(request);
        GroupCommand due = request.commandFor(group);
        GroupCommand command = sent(due).orElse(due);
        return round.afterRequest(
                ChangeReceipt.send(round.requests(), round.node(), command.toCommand()),
                "VCS refused to " + request.description(),
                "VCS was asked to %s. %s".formatted(request.description(), VxvmStepSentences.stateOf(group)));
    }

    private void open(GroupRequest request) {
        if (request.takesAway() || request.kind() == GroupRequest.Kind.STOP_FOR_RETURN) {
            round.rounds().nodeChanges().recordAndOpen(round.context(), request.move());
        }
    }

    /**
     * Returns the command that this try has sent for the same goal. In the middle of a switch the group runs nowhere, and
     * must not be given a second command.
     */
    private Optional<GroupCommand> sent(GroupCommand due) {
        Stream<GroupCommand> possible = due.verb() == GroupCommand.Verb.OFFLINE
                ? Stream.of(due)
                : Stream.of(
                        GroupCommand.switchTo(due.group(), due.system()),
                        GroupCommand.online(due.group(), due.system()));
        return possible.filter(
                        command -> round.rounds().changes().wasSent(round.context(), round.node(), command.toCommand()))
                .findFirst();
    }

    private boolean wasAwaited(GroupRequest request) {
        StepContext context = round.context();
        return request.planned().line().equals(context.inputs().get("awaitedRequest"));
    }
}
