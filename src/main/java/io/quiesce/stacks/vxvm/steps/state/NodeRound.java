package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;
import static io.quiesce.steps.support.StepFailureReason.CONNECTION_LOST;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.applications.ApplicationChange;
import io.quiesce.steps.applications.ApplicationChange.Progress;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.StoppedApplications;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One round of a step that works on a node, that is, one call of its {@code run} method. Probes the node, makes the
 * outcomes that can end the round, and records each failure. Unparseable output yields "not read" instead of an
 * exception.
 *
 * @param owner the node that leaves or returns, to whose record the changes belong
 */
public record NodeRound(
        NodeRounds rounds,
        String step,
        Run run,
        Target node,
        String owner,
        @Nullable String whatSkipMeans) {

    private static final String CHANGES = "changes";
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Returns a copy whose failures tell the operator what a skip means. */
    public NodeRound skippedBy(String meaning) {
        return new NodeRound(rounds, step, run, node, owner, meaning);
    }

    /** Returns a copy for another node of the same cluster. */
    public NodeRound forNode(String otherNode) {
        return new NodeRound(rounds, step, run, new Target(node.cluster(), otherNode), owner, whatSkipMeans);
    }

    /** Returns what the run has done to its node so far. */
    public LeaveRecord record() {
        return LeaveRecords.own(run, owner);
    }

    /** Changes the record alone. For anything that is taken from the node, use {@link #recordAndOpenChange}. */
    public void changeRecord(UnaryOperator<LeaveRecord> change) {
        LeaveRecords.change(run, owner, change);
    }

    public CommandRunner runner() {
        return run.runner();
    }

    /** Like {@link #runner}, for requests: a retry waits for a copy that still runs, and starts no second one. */
    public CommandRunner requests() {
        return rounds.changes().runner(run);
    }

    public void note(String text) {
        run.note(text);
    }

    public ClusterMembers members() {
        return new ClusterMembers(run);
    }

    public Reading<Member> readMember() {
        return members().probe(node);
    }

    public Reading<Membership> readMembership() {
        return Reading.readable(() -> new MemberProbe(runner()).membership(node));
    }

    /** VCS must be running on the node. */
    public Reading<Vcs> readServiceGroups() {
        return Reading.readable(() -> new MemberProbe(runner()).groups(node));
    }

    /** Reads the service groups, and goes on with them. Ends the round if they cannot be read. */
    public Optional<Outcome> withServiceGroups(Function<Vcs, Optional<Outcome>> work) {
        Reading<Vcs> reading = readServiceGroups();
        return reading instanceof NotRead<Vcs> silent
                ? Optional.of(unanswered(silent))
                : work.apply(reading.orElseThrow());
    }

    public Reading<VolumeUsage> readVolumeUsage() {
        return members().readVolumeUsage(node);
    }

    /** Records and opens a change of the run's node, before it is sent. */
    public void recordAndOpenChange(UnaryOperator<LeaveRecord> change) {
        LeaveChanges.recordAndOpen(run, owner, change);
    }

    /** Closes an open change of the node that this round has seen undone. */
    public void closeChange(ChangeKind kind, String name) {
        LeaveChanges.close(run, node.node(), kind, name);
    }

    /** Asks whether the cluster can spare the node now. Empty if so; otherwise the outcome that ends the round. */
    public Optional<Outcome> checkMayStop() {
        Optional<Outcome> answer = rounds.mayStop().ask(run, step, List.of(node));
        return answer.map(no -> no instanceof Outcome.Failed failed
                ? Outcome.failed(failed.failure().withSkipMeaning(VxvmStepSentences.IF_QUESTION_IS_SKIPPED))
                : no);
    }

    /**
     * Halts or starts an application on the node. Empty once that is done.
     *
     * @param obstacle asked only if the command is needed
     * @param beforeSending runs after that. If it returns a progress, the command is not sent
     */
    Optional<Outcome> change(
            ApplicationChange.Verb verb,
            Application application,
            Supplier<Optional<Outcome>> obstacle,
            Supplier<Optional<Progress>> beforeSending) {
        ApplicationChange change = rounds.change(verb, application, run);
        Progress progress = change.check(node);
        if (progress.state() == State.DUE) {
            Optional<Outcome> no = obstacle.get();
            if (no.isPresent()) {
                return no;
            }
            progress = beforeSending.get().orElseGet(() -> change.send(node));
        }
        return switch (progress.state()) {
            case DONE -> Optional.empty();
            case DUE, PENDING -> {
                showWait(application.name()
                        + (verb == ApplicationChange.Verb.HALT ? " has not stopped" : " has not started"));
                yield Optional.of(again());
            }
            case UNANSWERED -> Optional.of(disturbed(progress.reason(), NodeRounds.sentence(progress.problem())));
            case FAILED -> Optional.of(failed(progress.reason(), NodeRounds.sentence(progress.problem())));
        };
    }

    /**
     * Halts the plan's applications; empty once none runs. Later steps call it too: somebody may have started one since,
     * and their retry does not return to the first halt.
     */
    public Optional<Outcome> haltApplications(List<String> planned) {
        return run.cluster().applications().stream()
                .filter(application -> planned.contains(application.name()))
                .flatMap(application -> halt(application).stream())
                .findFirst();
    }

    private Optional<Outcome> halt(Application application) {
        return change(ApplicationChange.Verb.HALT, application, this::checkMayStop, () -> {
            recordAndOpenChange(record -> record.withApplication(application.name()));
            StoppedApplications.recordStop(run, application, node.node(), LeaveChanges.remedy(run, node.node()));
            return Optional.empty();
        });
    }

    /** Starts an application that a run has stopped on the node, unless it has moved. Empty once that is done. */
    public Optional<Outcome> startApplication(Application application) {
        Optional<Outcome> unfinished = change(
                ApplicationChange.Verb.START,
                application,
                Optional::empty,
                () -> rounds.secondCopyGuard().veto(run, application, node.node()));
        if (unfinished.isEmpty()) {
            closeChange(ChangeKind.APPLICATION, application.name());
        }
        return unfinished;
    }

    /** Sends a change whose end {@link #awaitEnd} can follow. */
    public Reading<ChangeReceipt> send(Command change) {
        return ChangeReceipt.from(rounds.changes().send(run, node, change));
    }

    /**
     * Waits for a change that this run has sent. Empty if it was not sent, or has ended with an exit code.
     *
     * @param label names the change at the beginning of a sentence
     */
    public Optional<Outcome> awaitEnd(Command change, String label) {
        return rounds.changes()
                .pollLatest(run, node, change)
                .filter(sent -> sent.mayStillRun() || sent.isLost())
                .map(sent -> sent.isLost()
                        ? failed(CONNECTION_LOST, label + " ended without an exit code, so its effect is unknown.")
                        : againOrFailed(label + " has not ended."));
    }

    /** Fails with {@code ifRefused} and the program's answer, or else waits for the request to take effect. */
    public Outcome afterRequest(Reading<ChangeReceipt> answer, String ifRefused, String ifOverdue) {
        Optional<String> refusal = NodeRounds.refusal(answer);
        return refusal.isPresent() ? refused(ifRefused, refusal.get()) : againOrFailed(ifOverdue);
    }

    /** Like {@link #againUntilOverdue}, and shows the obstacle on the run's page until {@link #done} or {@link #endWait}. */
    public Outcome againOrFailed(String obstacle) {
        showWait(obstacle);
        return againUntilOverdue(obstacle);
    }

    private void showWait(String obstacle) {
        Waits.showNodes(run, CHANGES, Map.of(node, obstacle.replaceFirst("\\.$", "")));
    }

    public void endWait() {
        endWait(run);
    }

    public static void endWait(Run run) {
        Waits.show(run, CHANGES, List.of());
    }

    /** Stores why the node may not leave yet, or has not left, as a sample. Without a reason, the wait is over. */
    public void recordWait(List<String> reasons) {
        List<DrainRow> rows = reasons.stream()
                .map(reason -> new DrainRow(reason, node.node(), "waits"))
                .toList();
        Drains.saveSample(run, "leave", "reasons", rows);
    }

    /** Schedules the next poll. No thread waits meanwhile. */
    public Outcome again() {
        return Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE));
    }

    public Outcome done() {
        return done(run);
    }

    public static Outcome done(Run run) {
        endWait(run);
        return Outcome.done();
    }

    /** Schedules another round, or fails once {@link VxvmSettings#doneWithin} has passed. */
    public Outcome againUntilOverdue(String ifOverdue) {
        Optional<Duration> waited = rounds.overdueWait(run);
        return waited.isEmpty()
                ? again()
                : failed(TIMED_OUT, "%s Waited for %s.".formatted(ifOverdue, Durations.text(waited.get())));
    }

    /** Schedules another round, or fails once this attempt at the step has lasted for {@code limit}. */
    public Outcome againUntilTimeout(Duration limit, FailureReason reason, String ifOverdue) {
        return run.waited().compareTo(limit) < 0 ? again() : failed(reason, ifOverdue);
    }

    public Outcome refused(String text, String refusal) {
        return failed(REQUEST_REFUSED, text + ": " + NodeRounds.sentence(refusal));
    }

    /** Fails the step, so that the operator decides how to go on. */
    public Outcome failed(FailureReason reason, String text) {
        return Outcome.failed(failure(reason, text));
    }

    public Outcome unanswered(NotRead<?> reading) {
        return disturbed(NO_ANSWER, NodeRounds.sentence(reading.why()));
    }

    /** Ends a wait whose probe ran but cannot be read. Time does not cure that, so a person is asked after a few tries. */
    public Optional<Outcome> ifUnreadable(Reading<?> reading) {
        return reading instanceof NotRead<?> failed && failed.result() instanceof Exited
                ? Optional.of(unanswered(failed))
                : Optional.empty();
    }

    /** Like {@link #ifUnreadable}, for the results of several nodes by name. */
    public Optional<Outcome> ifAnyUnreadable(Map<String, Reading<Member>> readings) {
        return readings.entrySet().stream()
                .flatMap(entry -> forNode(entry.getKey()).ifUnreadable(entry.getValue()).stream())
                .findFirst();
    }

    /** Reports a failure that may be temporary. The operator decides if it does not clear soon. */
    public Outcome disturbed(FailureReason reason, String text) {
        return Outcome.transientFailure(failure(reason, text));
    }

    public ForcedLeaveConsent forcedLeaveConsent() {
        return ForcedLeaveConsent.of(run.decisions().all(), Leaves.isWholeCluster(run));
    }

    private Failure failure(FailureReason reason, String text) {

        Failure failure = Failure.of(reason, step, text).onNodes(List.of(node.node()));
        return whatSkipMeans == null ? failure : failure.withSkipMeaning(whatSkipMeans);
    }
}
