package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.steps.applications.ApplicationChange;
import io.quiesce.steps.applications.SecondCopyGuard;
import io.quiesce.steps.applications.StoppedApplications;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Creates the {@link NodeRound} of each VxVM step, and holds the polling and timeouts that they share. */
@Component
public final class NodeRounds {

    private static final Duration MIN_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Set<String> MOVING_STEPS =
            Set.of("haltServiceGroups", "unmountFileSystems", "sampleServiceGroups", "sampleMountHolders");

    private final Decisions decisions;
    private final VxvmSettings settings;
    private final Drains drains;
    private final Transcript transcript;
    private final SentChanges changes;
    private final MayStop mayStop;
    private final NodeChanges nodeChanges;
    private final Waits waits;
    private final StoppedApplications stoppedApplications;
    private final SecondCopyGuard secondCopyGuard;

    public NodeRounds(
            Decisions decisions,
            VxvmSettings settings,
            Drains drains,
            Transcript transcript,
            SentChanges changes,
            MayStop mayStop,
            NodeChanges nodeChanges,
            Waits waits,
            StoppedApplications stoppedApplications,
            SecondCopyGuard secondCopyGuard) {
        this.decisions = decisions;
        this.settings = settings;
        this.drains = drains;
        this.transcript = transcript;
        this.changes = changes;
        this.mayStop = mayStop;
        this.nodeChanges = nodeChanges;
        this.waits = waits;
        this.stoppedApplications = stoppedApplications;
        this.secondCopyGuard = secondCopyGuard;
    }

    public NodeRound round(Step step, StepContext context, Target node) {
        return new NodeRound(this, step.name(), context, node, null);
    }

    public NodeChanges nodeChanges() {
        return nodeChanges;
    }

    /** Returns the groups that the run has stopped to run them elsewhere; none once a person has skipped a move. */
    public List<String> movedGroups(String runId) {
        return decisions.skipped(runId, MOVING_STEPS).isEmpty() ? nodeChanges.movedGroups(runId) : List.of();
    }

    StoppedApplications stoppedApplications() {
        return stoppedApplications;
    }

    SecondCopyGuard secondCopyGuard() {
        return secondCopyGuard;
    }

    Waits waits() {
        return waits;
    }

    MayStop mayStop() {
        return mayStop;
    }

    SentChanges changes() {
        return changes;
    }

    ApplicationChange change(ApplicationChange.Verb verb, Application application, StepContext context) {
        return new ApplicationChange(verb, application, settings.doneWithin(), context, changes);
    }

    /** Returns how long to wait before asking the operator. The input is optional. */
    public static Duration drainLimit(StepContext context) {
        return Duration.parse(context.inputs().getOrDefault("drainLimit", "PT30M"));
    }

    /** Schedules the next poll. No thread waits meanwhile. */
    public Outcome again(StepContext context) {
        return Outcome.again(Pauses.after(context.waited(), MIN_PAUSE, MAX_PAUSE));
    }

    /** Returns the time since the step's last request, if it has reached {@link VxvmSettings#doneWithin}. */
    Optional<Duration> overdueWait(StepContext context) {
        return Optional.of(sinceLastRequest(context)).filter(waited -> waited.compareTo(settings.doneWithin()) >= 0);
    }

    /** Whether a person has answered a failure of this step with a retry. */
    public boolean wasRetried(String runId, Step step) {
        return decisions.findByRun(runId).stream()
                .anyMatch(decision ->
                        decision.is(Decision.RETRY) && decision.step().equals(Step.beanOf(step.getClass())));
    }

    /** Whether this attempt at the step has sent a change. */
    boolean hasRequested(StepContext context) {
        return transcript
                .lastRequest(context.runId(), context.step(), context.since())
                .isPresent();
    }

    Duration sinceLastRequest(StepContext context) {
        Instant requested = transcript
                .lastRequest(context.runId(), context.step(), context.since())
                .orElse(context.since());
        return Duration.between(requested, context.now());
    }

    /** Records a sample with the reasons why the node cannot leave yet. An empty list means that the wait is over. */
    public void recordWait(StepContext context, LeavePlan plan, List<String> reasons) {
        List<DrainRow> rows = reasons.stream()
                .map(reason -> new DrainRow(reason, plan.node(), "waits"))
                .toList();
        drains.saveSample(context, "leave", "reasons", rows);
    }

    /** Whether the probe could not even be started. False if it started, but failed or could not be parsed. */
    public static boolean isOffTheNetwork(Reading<?> reading) {
        return reading instanceof NotRead<?> unread && unread.result() instanceof CommandResult.NotStarted;
    }

    /** Returns the holders that two people agreed to cut off in this run. */
    ForcedLeaveConsent findForcedLeaveConsent(String runId) {
        return ForcedLeaveConsent.of(decisions.findByRun(runId));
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
