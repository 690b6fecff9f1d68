package io.quiesce.record.transcript;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ChangeEntries.Call;
import io.quiesce.remote.secrets.MaskedResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The runner of one execution of a step. Gives each command its full id and a transcript line before sending it.
 * The polls of a change continue its line; see {@link ChangeEntries}.
 *
 * <p>Callers pass short ids. A repeated read-only command or power request gets a numeric suffix. A change keeps its
 * id, so the node runs it only once until {@link #forgetJobs} is called. A full id stays as it is, and attaches to the
 * job that an earlier execution started.
 */
public final class TranscribingRunner implements CommandRunner {

    private final CommandRunner wire;
    private final Transcript transcript;
    private final ChangeEntries changes;
    private final Origin origin;
    private final Map<String, Integer> timesSent = new ConcurrentHashMap<>();
    private final BooleanSupplier maySend;
    private volatile boolean cancelled;

    TranscribingRunner(
            CommandRunner wire, Transcript transcript, ChangeEntries changes, Origin origin, BooleanSupplier maySend) {
        this.wire = wire;
        this.transcript = transcript;
        this.changes = changes;
        this.origin = origin;
        this.maySend = maySend;
    }

    /** Retries a read-only command once, immediately, if the connection breaks. Repeating it is harmless. */
    @Override
    public CommandResult run(Target target, Command command) {
        CommandResult result = send(target, command);
        return command.kind() == Command.Kind.READ && connectionBroke(result) ? send(target, command) : result;
    }

    private static boolean connectionBroke(CommandResult result) {
        return result instanceof CommandResult.ConnectionLost
                || (result instanceof NotStarted notStarted && notStarted.reason() == Reason.BROKEN);
    }

    private CommandResult send(Target target, Command command) {
        if (cancelled || Thread.currentThread().isInterrupted()) {
            return cancellation();
        }
        Command named = command.withId(id(target, command));
        return sendWithLine(
                target,
                named,
                null,
                call -> wire.run(
                        target, ChangeEntries.isFollowed(named) ? named.withJob(changes.jobOf(call, named)) : named));
    }

    private String id(Target target, Command command) {
        if (command.id().startsWith(Origin.runPrefix(origin.runId()))) {
            return command.id();
        }
        String id = origin.prefix(target.node()) + command.id();
        if (command.kind().isChange()) {
            return id;
        }
        int turn = timesSent.merge(id, 1, Integer::sum);
        return turn == 1 ? id : id + "." + turn;
    }

    /** Makes {@link #run} refuse further commands on all threads. Commands already sent keep running. */
    public void cancel() {
        cancelled = true;
    }

    /**
     * Lets the nodes remove the job files of this step's changes, including those from earlier rounds or from a dead
     * engine. Held jobs and long changes keep theirs. Call it after the step's final outcome is stored.
     */
    public void forgetJobs() {
        transcript.findJobs(origin.runId(), origin.workId()).forEach(job -> wire.forget(job.target(), job.id()));
    }

    /**
     * Stops the jobs that cancelled steps of this run may have left running. The next step would collide with them.
     *
     * @param alreadyTried the ids of jobs to skip, because a stop was already tried; this method adds the ids it tries
     * @return the nodes where a job may still be running, because the stop failed or left processes
     */
    public Set<Target> stopCancelledJobs(Set<String> alreadyTried, FanOut fanOut) {
        Map<Target, List<String>> jobs = new LinkedHashMap<>();
        for (Transcript.JobOnNode job : transcript.findCancelledJobs(origin.runId())) {
            if (alreadyTried.add(job.id())) {
                jobs.computeIfAbsent(job.target(), node -> new ArrayList<>()).add(job.id());
            }
        }
        if (jobs.isEmpty()) {
            return Set.of();
        }
        try {
            return stopAll(jobs, fanOut);
        } catch (RuntimeException | Error e) {
            // for example a database outage: the repeated step must try to stop these jobs again
            jobs.values().forEach(alreadyTried::removeAll);
            throw e;
        }
    }

    private Set<Target> stopAll(Map<Target, List<String>> jobs, FanOut fanOut) {
        Set<Target> stillBusy = new LinkedHashSet<>();
        fanOut.runOnEach(jobs.keySet(), node -> stopEach(node, jobs.getOrDefault(node, List.of())))
                .forEach((node, stopped) -> {
                    if (!stopped.equals(jobs.get(node))) {
                        stillBusy.add(node);
                    }
                    transcript.markRemoved(stopped);
                });
        return stillBusy;
    }

    /** Stops each job, and returns the ids of those that have no process left. */
    private List<String> stopEach(Target node, List<String> ids) {
        return ids.stream().filter(id -> nothingIsLeft(stop(node, id))).toList();
    }

    /**
     * Removes the files of one job, given its short id. {@link #forgetJobs} does so for all jobs when the step ends.
     */
    @Override
    public void forget(Target target, String id) {
        String fullId = origin.prefix(target.node()) + id;
        transcript.write(() -> changes.forget(fullId));
        wire.forget(target, fullId);
    }

    @Override
    public CommandResult stop(Target target, String idPrefix) {
        Command asLine = Command.readOnly("stop", "end all processes of " + idPrefix, Duration.ofSeconds(1))
                .describedAs("Stop the run's remaining processes");
        CommandResult result = sendWithLine(target, asLine, idPrefix, call -> wire.stop(target, idPrefix));
        if (nothingIsLeft(result)) {
            changes.closeStopped(origin.runId(), target, idPrefix);
        }
        if (idPrefix.equals(Origin.runPrefix(origin.runId())) && nothingIsLeft(result)) {
            transcript.markRemoved(origin.runId(), target);
        }
        return result;
    }

    private static boolean nothingIsLeft(CommandResult result) {
        if (!(result instanceof CommandResult.Exited exited) || !exited.ok()) {
            return false;
        }
        List<String> lines = exited.out().lines();
        return !lines.isEmpty() && lines.getLast().strip().equals(Transcript.NOTHING_LEFT);
    }

    private CommandResult sendWithLine(
            Target target, Command command, @Nullable String stopPrefix, Function<Call, CommandResult> sending) {
        Optional<Call> call = transcript.recordSending(origin, target, command, stopPrefix, maySend);
        if (call.isEmpty()) {
            cancel();
            return cancellation();
        }
        CommandResult result = sending.apply(call.get());
        transcript.recordEnd(origin, target, command, call.get(), MaskedResults.maskAll(result));
        return result;
    }

    private static CommandResult cancellation() {
        return new NotStarted(Reason.CANCELLED, "the step was cancelled or taken over by another engine");
    }
}
