package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.record.transcript.Decision;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.steps.applications.ApplicationChange;
import io.quiesce.steps.applications.SecondCopyGuard;
import io.quiesce.steps.support.MayStop;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Creates the {@link NodeRound} of each VxVM step, and holds the polling and timeouts that they share. */
@Component
public final class NodeRounds {

    private static final Set<String> MOVING_STEPS =
            Set.of("haltServiceGroups", "unmountFileSystems", "sampleServiceGroups", "sampleMountHolders");

    private final VxvmSettings settings;
    private final SentChanges changes;
    private final MayStop mayStop;
    private final NodeChanges nodeChanges;
    private final SecondCopyGuard secondCopyGuard;

    public NodeRounds(
            VxvmSettings settings,
            SentChanges changes,
            MayStop mayStop,
            NodeChanges nodeChanges,
            SecondCopyGuard secondCopyGuard) {
        this.settings = settings;
        this.changes = changes;
        this.mayStop = mayStop;
        this.nodeChanges = nodeChanges;
        this.secondCopyGuard = secondCopyGuard;
    }

    public NodeRound round(Step step, Run run, Target node) {
        return new NodeRound(this, step.name(), run, node, node.node(), null);
    }

    /** Returns the leaves of the run, each with the round of its node. */
    public List<Leave> leaves(Step step, Run run) {
        return Leaves.approved(run).stream()
                .map(plan -> new Leave(plan, round(step, run, plan.target())))
                .toList();
    }

    /** Returns the outcome of a round that has worked on several nodes at once. Empty if all of them are finished. */
    public static Optional<Outcome> together(List<Outcome> unfinished) {
        return unfinished.stream().min(Comparator.comparing(outcome -> !(outcome instanceof Outcome.Failed)));
    }

    public NodeChanges nodeChanges() {
        return nodeChanges;
    }

    /** Returns the groups that the run has stopped to run them elsewhere; none once a person has skipped a move. */
    public static List<String> movedGroups(Run run) {
        return run.decisions().skipped(MOVING_STEPS).isEmpty()
                ? run.memory().get(LeaveRecord.MEMO).stream()
                        .flatMap(record -> record.groups().stream())
                        .filter(move -> !move.to().isEmpty())
                        .map(GroupMove::group)
                        .distinct()
                        .toList()
                : List.of();
    }

    SecondCopyGuard secondCopyGuard() {
        return secondCopyGuard;
    }

    MayStop mayStop() {
        return mayStop;
    }

    SentChanges changes() {
        return changes;
    }

    ApplicationChange change(ApplicationChange.Verb verb, Application application, Run run) {
        return new ApplicationChange(verb, application, settings.doneWithin(), run, changes);
    }

    /** Returns how long to wait before asking the operator. The input is optional. */
    public static Duration drainLimit(Run run) {
        return Duration.parse(run.inputs().getOrDefault("drainLimit", "PT30M"));
    }

    /** Returns the time since the step's last request, if it has reached {@link VxvmSettings#doneWithin}. */
    Optional<Duration> overdueWait(Run run) {
        return Optional.of(sinceLastRequest(run)).filter(waited -> waited.compareTo(settings.doneWithin()) >= 0);
    }

    /** Whether a person has answered a failure of this step with a retry. */
    public static boolean wasRetried(Run run, Step step) {
        return run.decisions().all().stream()
                .anyMatch(decision ->
                        decision.is(Decision.RETRY) && decision.step().equals(Step.beanOf(step.getClass())));
    }

    /** Whether this attempt at the step has sent a change. */
    static boolean hasRequested(Run run) {
        return run.transcript().lastRequest(run.step(), run.since()).isPresent();
    }

    static Duration sinceLastRequest(Run run) {
        Instant requested =
                run.transcript().lastRequest(run.step(), run.since()).orElse(run.since());
        return Duration.between(requested, run.now());
    }

    /** Whether the probe could not even be started. False if it started, but failed or could not be parsed. */
    public static boolean isOffTheNetwork(Reading<?> reading) {
        return reading instanceof NotRead<?> unread && unread.result() instanceof CommandResult.NotStarted;
    }

    public static String sentence(String why) {
        return why.endsWith(".") ? why : why + ".";
    }

    /**
     * Returns the reason if the program refused the request, or a permanent error prevented sending it. A lost
     * connection or a timeout is not a refusal: the caller probes for the result.
     */
    public static Optional<String> refusal(Reading<ChangeReceipt> asked) {
        if (asked instanceof NotRead<ChangeReceipt> unread) {
            return unread.result() instanceof CommandResult.NotStarted && !unread.isSilence()
                    ? Optional.of(unread.why())
                    : Optional.empty();
        }
        ChangeReceipt answer = asked.orElseThrow();
        String reason = answer.lastLine().isEmpty() ? "the command failed without output" : answer.lastLine();
        return answer.accepted() ? Optional.empty() : Optional.of(reason);
    }
}
