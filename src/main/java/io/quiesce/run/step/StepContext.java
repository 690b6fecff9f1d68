package io.quiesce.run.step;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.lock.ClusterLock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What a step knows in one round: its inputs, the cluster and the approved plan of its run, the time, and the way to
 * the nodes. The cluster lock and the plan are read from the database at each call. Thread-safe.
 *
 * @param runId the run's root process instance id
 * @param workId the id of this work item; unchanged when the work is repeated after a crash
 * @param step the id of the service task
 * @param person who started the run
 * @param inputs the task's variables at the time it was reached, as text. A diagram or an administrator can write them,
 *     so destructive steps rely on {@link #lock} and {@link #approvedPlan} instead. Only strings, numbers and
 *     booleans of up to 4,000 characters are copied from variables
 * @param round how often this work item has been postponed; 0 at first
 * @param since when this work item was created
 * @param runner sends commands and records each in the transcript
 */
public record StepContext(
        String runId,
        String workId,
        String step,
        String person,
        Map<String, String> inputs,
        int round,
        Instant since,
        CommandRunner runner,
        StepServices services) {

    public StepContext {
        inputs = Map.copyOf(inputs);
    }

    /** Returns a copy with the inputs replaced. */
    public StepContext with(Map<String, String> others) {
        return new StepContext(runId, workId, step, person, others, round, since, runner, services);
    }

    /** Returns a copy whose {@link #waited} time starts now. */
    public StepContext fromNow() {
        return new StepContext(runId, workId, step, person, inputs, round, now(), runner, services);
    }

    /** Returns a copy that sends its commands through another runner. */
    public StepContext with(CommandRunner other) {
        return new StepContext(runId, workId, step, person, inputs, round, since, other, services);
    }

    /** Returns the full id under which a change of this step runs on its node. */
    public String jobId(Target target, Command change) {
        return new Origin(runId, workId, step, person).jobId(target.node(), change.id());
    }

    /**
     * One of the inputs.
     *
     * @throws IllegalArgumentException if the diagram does not give it
     */
    public String input(String name) {
        String value = inputs.get(name);
        if (value == null) {
            throw new IllegalArgumentException("%s needs the variable '%s'".formatted(step, name));
        }
        return value;
    }

    /**
     * The cluster lock of the run, with the settings that the run was started with.
     *
     * @throws IllegalStateException if the run holds none
     */
    public ClusterLock lock() {
        return services.locks.requireByRun(runId);
    }

    /** The cluster that the run has locked. Throws if the run holds no lock, or the inventory has lost the cluster. */
    public Cluster cluster() {
        return services.inventory.require(lock().cluster());
    }

    /** Like {@link #cluster}, for a step that must go on after the cluster was removed from the inventory. */
    public Optional<Cluster> findCluster() {
        return services.inventory.cluster(lock().cluster());
    }

    /**
     * The plan that a person has approved.
     *
     * @param type the kind of plan that the run has
     * @throws StepRefusedException if the plan is unapproved, has changed since, or is not for the run's cluster
     */
    public <T extends PreflightResult> T approvedPlan(Class<T> type) {
        return services.plans.requireApproved(runId, type);
    }

    /** Says where this step's entries in the record come from. */
    public Origin origin() {
        return new Origin(runId, workId, step, person);
    }

    /** Adds a sentence to the run's transcript. */
    public void note(String text) {
        services.transcript.note(runId, text);
    }

    /** Works on several nodes in parallel, up to the configured limit. */
    public FanOut fanOut() {
        return services.fanOut;
    }

    public Clock clock() {
        return services.clock;
    }

    public Instant now() {
        return Instant.now(services.clock);
    }

    /** The time since this work item was created, over all its rounds. */
    public Duration waited() {
        return Duration.between(since, now());
    }
}
