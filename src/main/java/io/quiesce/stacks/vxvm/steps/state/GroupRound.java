package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Reading;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends the requests for service groups one at a time, and waits for the effect of each. A slow start or stop is handed
 * to the phase <i>wait-for-groups</i>, and a busy mount to <i>drain-mounts</i>. Afterwards the step runs again. A diagram
 * without those loops waits for a group in the step, and asks about a busy mount. One instance serves one round.
 */
@Described.Part(
        inputs = {
            @Described.Input(
                    name = "longWait",
                    label = "Wait for a slow group",
                    text =
                            "phases: the step ends with groupMoving. The diagram must call drain-mounts if mountsBusy, otherwise"
                                    + " wait-for-groups, and then repeat the step. phase: only wait-for-groups is called, and a"
                                    + " busy mount fails the step. step, or no value: the step waits, and fails after quiesce.vxvm.done-within.",
                    kind = InputKind.CHOICE,
                    choices = {"step", "phase", "phases"},
                    defaultValue = "step"),
            @Described.Input(
                    name = "awaitedRequest",
                    label = "Awaited request",
                    text = "As the step has set it before the wait.",
                    kind = InputKind.TEXT,
                    variable = true),
            @Described.Input(
                    name = "awaitedHolders",
                    label = "Awaited holders",
                    text = "As the step has set it before the drain.",
                    kind = InputKind.TEXT,
                    variable = true)
        },
        sets = {
            @Described.Sets(
                    name = "groupMoving",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if the step must wait for a service group, or for the users of its mounts"),
            @Described.Sets(name = "mountsBusy", text = "true if it must wait for the users"),
            @Described.Sets(name = "awaitedHolders", text = "which users these are, for the phase drain-mounts"),
            @Described.Sets(name = "groupLimit", text = "how long to wait for that group before a person is asked"),
            @Described.Sets(
                    name = "awaitedRequest",
                    text = "the request that VCS is working on, so that it is not sent again")
        })
public final class GroupRound {

    /** Most groups start or stop within this time, and need no wait of their own. */
    private static final Duration BRIEF = Duration.ofSeconds(15);

    private static final Outcome.Done NOTHING_AWAITED = new Outcome.Done(
            Map.of("groupMoving", false, "mountsBusy", false, "awaitedRequest", "", "awaitedHolders", ""), Map.of());

    private final NodeRound round;
    private final Vcs vcs;
    private final List<GroupMove> planned;
    private final List<GroupMove> begun;
    private final MountGuard guard;

    public GroupRound(NodeRound round, Vcs vcs, GroupWork work) {
        this.round = round;
        this.vcs = vcs;
        this.planned = work.sequence().moves();
        this.begun = work.begun();
        this.guard = new MountGuard(round, vcs, work);
    }

    /** Works on the first request that is not done; empty if all are. Probes VCS only if there is a request. */
    public static Optional<Outcome> advance(NodeRound round, GroupWork work, List<GroupRequest> requests) {
        return requests.isEmpty() ? Optional.empty() : advance(round, round.readServiceGroups(), work, requests);
    }

    public static Optional<Outcome> advance(
            NodeRound round, Reading<Vcs> reading, GroupWork work, List<GroupRequest> requests) {
        if (reading instanceof Reading.NotRead<Vcs> silent) {
            return Optional.of(round.unanswered(silent));
        }
        GroupRound groups = new GroupRound(round, reading.orElseThrow(), work);
        return groups.failIfDisturbed()
                .or(() -> requests.stream()
                        .filter(request -> !groups.closeIfDone(request))
                        .findFirst()
                        .map(groups::workOn));
    }

    /** Ends a step whose requests are all done. */
    public static Outcome done(Run run) {
        NodeRound.endWait(run);
        return NOTHING_AWAITED;
    }

    /** Returns this round with the open volumes of its node, which the caller has just read. */
    public GroupRound knowing(VolumeUsage usage) {
        guard.remember(usage);
        return this;
    }

    /** Asks once if a group has faulted or failed over during the drain from which the step has just returned. */
    public Optional<Outcome> failIfDisturbed() {
        Run run = round.run();
        return MountDrain.parse(run.inputs().getOrDefault("awaitedHolders", ""))
                .filter(any -> !NodeRounds.hasRequested(run))
                .flatMap(drain -> drain.disturbedGroup(vcs).map(group -> disturbed(group, drain.system())));
    }

    /** Asks if a group that kept running during the drain of the leaving node  has faulted there. */
    public Optional<Outcome> failIfFaulted(LeavePlan plan) {
        return plan.moves().stream()
                .filter(move -> move.runsDuringDrain() && !begun.contains(move))
                .flatMap(move -> vcs.group(move.group()).stream())
                .filter(group -> group.isFaulted(plan.host()) && !group.isActive(plan.host()))
                .findFirst()
                .map(group -> disturbed(group, plan.host()));
    }

    private Outcome disturbed(ServiceGroup group, String system) {
        return forgettingWaits(
                round.failed(VxvmFailureReason.GROUP_DISTURBED, VxvmStepSentences.disturbedDuringDrain(group, system)));
    }

    /** Waits for the holders on the leaving node that no program which is still to be stopped can own. */
    public Optional<Outcome> awaitHoldersOfNode() {
        return guard.awaitNode().map(GroupRound::forgettingWaits);
    }

    /** Returns whether the request is done, and then closes or updates its open change. */
    public boolean closeIfDone(GroupRequest request) {
        boolean isDone = request.isDone(vcs, begun);
        // the change of a visitor's own node stays open until the group is back there
        if (isDone
                && (request.putsBack() || (request.arrives() && request.move().isVisitor()))) {
            round.closeChange(ChangeKind.GROUP, request.move().label());
        } else if (isDone && request.kind() == GroupRequest.Kind.START && begun.contains(request.move())) {
            LeaveChanges.markArrived(round.run(), round.owner(), request.move());
        }
        return isDone;
    }

    /** Sends the request, or waits for it. After a failure, a person's retry sends it again. */
    public Outcome workOn(GroupRequest request) {
        String name = request.move().group();
        return forgettingWaits(vcs.group(name)
                .map(group -> workOn(request, group))
                .orElseGet(() -> round.failed(
                        VxvmFailureReason.REQUEST_REFUSED, "VCS no longer has the service group %s.".formatted(name))));
    }

    private static Outcome forgettingWaits(Outcome outcome) {
        return outcome instanceof Outcome.Failed failed
                ? new Outcome.Failed(failed.failure(), failed.mayPass(), NOTHING_AWAITED)
                : outcome;
    }

    private Outcome workOn(GroupRequest request, ServiceGroup group) {
        if (!group.transitions(request.move().origin(request.host())).isEmpty()) {
            open(request, group);
            return awaitTransition(request, group);
        }
        return (disrupts(request, group) ? round.checkMayStop() : Optional.<Outcome>empty())
                .or(() -> obstacle(request, group))
                .or(() -> guard.before(request, group))
                .orElseGet(() -> send(request, group));
    }

    /** A half-stopped group serves nobody, so its way to its target does not wait for the cluster. */
    private static boolean disrupts(GroupRequest request, ServiceGroup group) {
        return request.takesAway()
                && group.isActive(request.move().origin(request.host()))
                && (request.move().to().isEmpty() || !request.isHalfStopped(group));
    }

    private Outcome awaitTransition(GroupRequest request, ServiceGroup group) {
        Run run = round.run();
        if (!longWait(round).startsWith("phase")
                || NodeRounds.sinceLastRequest(run).compareTo(BRIEF) < 0) {
            return round.againOrFailed(VxvmStepSentences.stateOf(group));
        }
        boolean isOurs =
                wasAwaited(request, group) || sent(request.commandFor(group)).isPresent();
        return pause(round).and(Outcome.done(Map.of("awaitedRequest", isOurs ? goal(request, group) : "")));
    }

    static boolean canDrain(NodeRound round) {
        return longWait(round).equals("phases");
    }

    private static String longWait(NodeRound round) {
        Run run = round.run();
        return run.inputs().getOrDefault("longWait", "");
    }

    static Outcome pauseFor(NodeRound round, MountDrain drain) {
        return pause(round).and(Outcome.done(Map.of("mountsBusy", true, "awaitedHolders", Json.write(drain))));
    }

    private static Outcome pause(NodeRound round) {
        return done(round.run())
                .and(Outcome.done(Map.of(
                        "groupMoving",
                        true,
                        "groupLimit",
                        Waits.limit(round.run()).toString())));
    }

    /**
     * Returns a failure if the request must not be sent. A fault at the target and a request without effect count as
     * temporary, because VCS may be about to start the group elsewhere.
     */
    private Optional<Outcome> obstacle(GroupRequest request, ServiceGroup group) {
        return request.frozenGroup(vcs)
                .map(name -> round.failed(VxvmFailureReason.GROUP_FROZEN, VxvmStepSentences.frozen(name)))
                .or(() -> request.obstacle(vcs, group)
                        .or(() -> Optional.of("VCS has stopped working on the request")
                                .filter(any -> wasAwaited(request, group)))
                        .map(why -> round.disturbed(
                                VxvmFailureReason.GROUP_NOT_MOVED,
                                "The run cannot %s: %s. %s"
                                        .formatted(request.description(), why, stateAndAlternatives(request, group)))));
    }

    private String stateAndAlternatives(GroupRequest request, ServiceGroup group) {
        return VxvmStepSentences.stateOf(group)
                + VxvmStepSentences.alternatives(request, request.alternatives(vcs, group))
                + VxvmStepSentences.ifAutoDisabled(request, group);
    }

    private Outcome send(GroupRequest request, ServiceGroup group) {
        open(request, group);
        GroupCommand due = request.commandFor(group);
        GroupCommand command = sent(due).orElse(due);
        return NodeRounds.refusal(ChangeReceipt.send(round.requests(), round.node(), command.toCommand()))
                .map(answer -> onSystem(command.system())
                        .refused(
                                "VCS refused to " + request.description(),
                                NodeRounds.sentence(answer) + " " + stateAndAlternatives(request, group)))
                .orElseGet(() -> round.againOrFailed(
                        "VCS was asked to %s. %s".formatted(request.description(), VxvmStepSentences.stateOf(group))));
    }

    /** The cause of a refusal lies on the system that the request names. */
    private NodeRound onSystem(String system) {
        return round.run().cluster().nodeNames().stream()
                .filter(node -> VeritasNames.withoutDomain(node).equals(VeritasNames.withoutDomain(system)))
                .findFirst()
                .map(round::forNode)
                .orElse(round);
    }

    private void open(GroupRequest request, ServiceGroup group) {
        if (request.takesAway() || request.stopsForReturn()) {
            LeaveChanges.recordAndOpen(round.run(), round.owner(), request.move(), request.effect(group), planned);
        }
    }

    /**
     * Returns the command that this try has sent for the same goal. In the middle of a switch the group runs nowhere, and
     * must not be given a second command.
     */
    private Optional<GroupCommand> sent(GroupCommand due) {
        Stream<GroupCommand> possible = due.verb() == GroupCommand.Verb.OFFLINE || due.isForResource()
                ? Stream.of(due)
                : Stream.of(
                        GroupCommand.switchTo(due.name(), due.system()), GroupCommand.online(due.name(), due.system()));
        return possible.filter(command -> round.rounds()
                        .changes()
                        .wasSent(round.run(), round.node(), command.toCommand().id()))
                .findFirst();
    }

    private boolean wasAwaited(GroupRequest request, ServiceGroup group) {
        Run run = round.run();
        return goal(request, group).equals(run.inputs().get("awaitedRequest"));
    }

    /** Names what VCS is working on. One request may need a command for the group, and then one for each resource. */
    private static String goal(GroupRequest request, ServiceGroup group) {
        GroupCommand due = request.commandFor(group);
        return (due.isForResource() ? due : request.planned()).line();
    }
}
