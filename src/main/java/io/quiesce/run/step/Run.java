package io.quiesce.run.step;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.RunDecisions;
import io.quiesce.record.transcript.RunTranscript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.plan.StoredPlan;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/**
 * A run, as one of its steps sees it in one round. It hands out the parts that any step may need, and knows no stack.
 * Only the cluster's name is kept for the round; all else is read when it is asked for. The gate reads the database
 * itself, and trusts none of this. Thread-safe.
 */
public final class Run {

    private final Origin origin;
    private final Map<String, String> inputs;
    private final int round;
    private final Instant since;
    private final CommandRunner runner;
    private final RunSources sources;
    private final Supplier<String> clusterName;

    public Run(
            Origin origin,
            Map<String, String> inputs,
            int round,
            Instant since,
            CommandRunner runner,
            RunSources sources) {
        this.origin = origin;
        this.inputs = Map.copyOf(inputs);
        this.round = round;
        this.since = since;
        this.runner = runner;
        this.sources = sources;
        this.clusterName = SingletonSupplier.of(() -> lock().cluster())::obtain;
    }

    private Run(Run original, Map<String, String> inputs, Instant since, CommandRunner runner) {
        this.origin = original.origin;
        this.inputs = Map.copyOf(inputs);
        this.round = original.round;
        this.since = since;
        this.runner = runner;
        this.sources = original.sources;
        this.clusterName = original.clusterName;
    }

    /** Returns a copy with the inputs replaced. */
    public Run with(Map<String, String> others) {
        return new Run(this, others, since, runner);
    }

    /** Returns a copy that sends its commands through another runner. */
    public Run with(CommandRunner other) {
        return new Run(this, inputs, since, other);
    }

    /** Returns a copy whose {@link #waited} time starts now. */
    public Run fromNow() {
        return new Run(this, inputs, now(), runner);
    }

    /** The id of the run's root process instance. */
    public String id() {
        return origin.runId();
    }

    /** The id of this work item; unchanged when the work is repeated after a crash. */
    public String workId() {
        return origin.workId();
    }

    /** The id of the service task. */
    public String step() {
        return origin.step();
    }

    /** Says where this step's entries in the record come from, and who started the run. */
    public Origin origin() {
        return origin;
    }

    /** Returns the full id under which a change of this step runs on its node. */
    public String jobId(Target target, Command change) {
        return origin.jobId(target.node(), change.id());
    }

    /**
     * The task's variables at the time it was reached, as text: strings, numbers and booleans of up to 4,000 characters.
     * A diagram or an administrator can write them, so destructive steps rely on {@link #lock} and {@link #approvedPlan}.
     */
    public Map<String, String> inputs() {
        return inputs;
    }

    /** @throws IllegalArgumentException if the diagram does not give this input */
    public String input(String name) {
        String value = inputs.get(name);
        if (value == null) {
            throw new IllegalArgumentException("%s needs the variable '%s'".formatted(step(), name));
        }
        return value;
    }

    /**
     * The cluster lock, with the settings that the run was started with.
     *
     * @throws IllegalStateException if the run holds none
     */
    public ClusterLock lock() {
        return sources.locks().requireByRun(id());
    }

    /** The name of the cluster or site that the run has locked. */
    public String clusterName() {
        return clusterName.get();
    }

    /** The cluster as the inventory has it now. Throws if the inventory has lost it. */
    public Cluster cluster() {
        return sources.inventory().require(clusterName());
    }

    /** Like {@link #cluster}, for a step that must go on after the cluster was removed from the inventory. */
    public Optional<Cluster> findCluster() {
        return sources.inventory().cluster(clusterName());
    }

    /** Returns the latest plan, whether or not it is approved. */
    public Optional<StoredPlan> findPlan() {
        return sources.plans().find(id());
    }

    /** @throws StepRefusedException if the plan is unapproved, has changed since, or is not for the run's cluster */
    public PreflightResult approvedPlan() {
        return sources.approvals().requireApproved(id());
    }

    /** Like {@link #approvedPlan()}, for a step that knows the kind of its plan. */
    public <T extends PreflightResult> T approvedPlan(Class<T> type) {
        return sources.approvals().requireApproved(id(), type);
    }

    /** Refuses a drawn step that the approved plan lacks, before it writes anything. The gate still checks each command. */
    public void requirePlanned(String bean) {
        sources.approvals().requirePlanned(this, bean);
    }

    /** Returns this run's place in a series; empty unless a series has started it. */
    public Optional<ChildRun> asChild() {
        return sources.children().find(id());
    }

    public Participants participants() {
        return sources.absences().forRun(id());
    }

    public RunDecisions decisions() {
        return sources.decisions().forRun(id());
    }

    public ClusterChanges openChanges() {
        return new ClusterChanges(sources.changes(), this);
    }

    public Memory memory() {
        return sources.memos().forRun(id());
    }

    public RunTranscript transcript() {
        return sources.transcript().forRun(id());
    }

    public PowerSupply power() {
        return new PowerSupply(sources.battery(), this);
    }

    /** Adds a sentence to the run's transcript. */
    public void note(String text) {
        sources.transcript().note(id(), text);
    }

    public Nodes nodes(Collection<Target> targets) {
        return new Nodes(sources.fanOut(), targets, false);
    }

    /** Returns these nodes of the run's cluster. */
    public Nodes nodesNamed(Collection<String> names) {
        return nodes(Target.listOf(clusterName(), names));
    }

    /** Sends commands through the gate, and records each in the transcript. */
    public CommandRunner runner() {
        return runner;
    }

    /** How often this work item has been postponed; 0 at first. */
    public int round() {
        return round;
    }

    /** When this work item was created. */
    public Instant since() {
        return since;
    }

    /** The time since this work item was created, over all its rounds. */
    public Duration waited() {
        return Duration.between(since, now());
    }

    public Clock clock() {
        return sources.clock();
    }

    public Instant now() {
        return clock().instant();
    }
}
