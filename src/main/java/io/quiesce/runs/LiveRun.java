package io.quiesce.runs;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Durations;
import io.quiesce.plan.Debt;
import io.quiesce.plan.Naming;
import io.quiesce.plan.Remainder;
import io.quiesce.runs.ClusterNodes.NodeSeen;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the pages show of a run at one moment. Its components are the fields of the JSON response. Times are
 * ISO-8601 in UTC, and null means that the event has not happened.
 *
 * @param answer the summary at the top of the page
 * @param nodes the last known state of the cluster's nodes; empty if a node was probed after the run
 * @param ahead the remaining work for each node; empty if the run has ended or its plan switches no node
 * @param instances the process instances of the run, the root first, then in the order of their start
 * @param tasks the user tasks that wait for a person, the oldest first
 * @param noAbort why the active run can no longer be aborted; null if it can, or has ended
 * @param hindrance the trouble that currently holds up all runs; null if there is none or this run has ended
 * @param kept why the cluster stays leased after the run's end, or will; null otherwise
 * @param drain the drain that was asked for, or the latest one; null before the first sample
 * @param drains the names of all drains of the run, the earliest first
 * @param commands the last commands, the newest first
 * @param commandCount how many commands the run has in all
 * @param grid the command outcomes per node and step, ordered by their first command
 * @param spans the periods in which steps, tasks and called processes were active, ordered by start
 * @param leftOut the work that people decided to skip, force or accept as it is, the earliest first
 * @param decisions the latest decisions, the newest first
 * @param decisionCount how many decisions there are in all
 * @param reports the bug reports that can be fetched, the newest first
 * @param notes the latest notes, the newest first
 * @param noteCount how many notes there are in all
 */
record LiveRun(
        Facts run,
        Answer answer,
        List<NodeSeen> nodes,
        Map<String, String> ahead,
        List<Instance> instances,
        List<OpenTask> tasks,
        @Nullable String noAbort,
        @Nullable String hindrance,
        @Nullable Kept kept,
        @Nullable Drain drain,
        List<String> drains,
        List<Command> commands,
        long commandCount,
        List<Tally> grid,
        List<Span> spans,
        List<LeftOut> leftOut,
        List<Decision> decisions,
        long decisionCount,
        List<Report> reports,
        List<Note> notes,
        long noteCount) {

    LiveRun {
        nodes = List.copyOf(nodes);
        ahead = Map.copyOf(ahead);
        instances = List.copyOf(instances);
        tasks = List.copyOf(tasks);
        drains = List.copyOf(drains);
        commands = List.copyOf(commands);
        grid = List.copyOf(grid);
        spans = List.copyOf(spans);
        leftOut = List.copyOf(leftOut);
        decisions = List.copyOf(decisions);
        reports = List.copyOf(reports);
        notes = List.copyOf(notes);
    }

    /** Whether the run is active or its clean-up is unfinished. */
    boolean mayChange() {
        return run.goesOn() || kept == Kept.cleaning || kept == Kept.stuck;
    }

    /** Whether a run goes on, reached an end of its diagram, or was deleted from outside. */
    enum State {
        running,
        ended,
        deleted
    }

    /** Why a cluster is not free although its run is over. */
    enum Kept {
        /** The clean-up is in progress. */
        cleaning("Being cleaned up"),
        /** The clean-up failed and waits for a person. */
        stuck("Cleaning up is stuck"),
        /** A command of the run may still be running on a node. */
        unknown("Effect unknown");

        private final String label;

        Kept(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /**
     * The key facts of a run.
     *
     * @param node the node that the run is about; empty if it is about the whole cluster
     * @param outcome the id of the end event that the run reached, or null
     * @param ending the end event's name or the reason for deletion, followed by the debts; null while running
     * @param owed the debts that remained when the run ended
     */
    record Facts(
            String id,
            Runbook runbook,
            String cluster,
            String node,
            String person,
            String reason,
            Instant started,
            @Nullable Instant ended,
            @Nullable String outcome,
            @Nullable String ending,
            List<Debt> owed,
            State state) {

        boolean goesOn() {
            return state == State.running;
        }

        /** Returns the cluster and the node, if any, such as {@code vx-lab/vx-1}. */
        public String place() {
            return node.isEmpty() ? cluster : cluster + "/" + node;
        }

        /** How long it took, such as {@code 3 min 5 s}; empty while it is running. */
        public String took() {
            return ended == null ? "" : Durations.exactText(Duration.between(started, ended));
        }
    }

    /** A diagram in one of its versions; {@code id} is the engine's id of the definition. */
    record Runbook(String id, String key, String name, int version) {}

    /**
     * One process instance of the run and its position in the diagram.
     *
     * @param parent the instance that called it; null for the root
     * @param calledFrom the call activity that called it; null for the root
     * @param active where tokens are: steps that work, tasks and events that wait, and steps queued to begin
     * @param finished the activities that completed normally at least once
     * @param cancelled the activities that were interrupted and never completed
     * @param flows the sequence flows taken, and how often
     * @param nodes the nodes that the instance acted on, ordered by the first act
     */
    record Instance(
            String id,
            @Nullable String parent,
            @Nullable String calledFrom,
            Runbook runbook,
            Instant started,
            @Nullable Instant ended,
            List<String> active,
            List<String> finished,
            List<String> cancelled,
            List<Flow> flows,
            List<Incident> incidents,
            List<String> nodes) {}

    record Flow(String id, long times) {}

    record Incident(String activity, String kind, String text, Instant since) {}

    /** A user task that waits; {@code assignee} is null until a person has claimed it. */
    record OpenTask(
            String id,
            String instance,
            String activity,
            String name,
            Instant since,
            @Nullable String assignee,
            List<String> groups) {}

    /**
     * The progress of a drain over time.
     *
     * @param samples pairs of epoch milliseconds and the remaining amount in {@code unit}; the oldest first
     * @param rows the items that remained at the latest sample, one object each
     */
    record Drain(
            String name, String unit, long total, long left, Instant updated, List<long[]> samples, JsonNode rows) {

        /** Formats an amount, such as {@code 1 volume}. The caller passes the unit in the plural. */
        static String amount(long number, String unit) {
            return number + " " + Naming.unit(number, unit);
        }

        /** Whether the run still waits for this drain. It does not once the phase of the latest sample has ended. */
        boolean isAtWork(List<Span> spans) {
            return spans.stream()
                    .filter(span -> span.kind() == Kind.phase && !updated.isBefore(span.started()))
                    .noneMatch(phase -> phase.ended() != null && !updated.isAfter(phase.ended()));
        }

        /** Describes the progress as of the latest sample, in one sentence. */
        @JsonProperty("known")
        String progressSentence() {
            return progressSentence(updated);
        }

        String progressSentence(Instant now) {
            return new Remainder(
                            unit,
                            total,
                            samples.stream()
                                    .map(sample -> new Remainder.Look(Instant.ofEpochMilli(sample[0]), sample[1]))
                                    .toList(),
                            StreamSupport.stream(rows.spliterator(), false)
                                    .map(Drain::thing)
                                    .toList())
                    .sentence(now);
        }

        /** Samples of earlier releases lack fields. */
        private static Remainder.Thing thing(JsonNode row) {
            return new Remainder.Thing(
                    row.path("what").asText(),
                    row.hasNonNull("disk") ? row.path("disk").asText() : null,
                    row.hasNonNull("usedBy") ? row.path("usedBy").asText() : null,
                    row.hasNonNull("bytes") ? row.path("bytes").asLong() : null);
        }
    }

    /**
     * Counts the commands that one step sent to one node, by outcome.
     *
     * @param fine commands that exited with code 0
     * @param answered commands that exited with another code or could not be sent
     * @param unknown commands that were sent and got no answer; they may or may not have taken effect
     * @param underway commands that have not ended
     */
    record Tally(String node, String step, String stepName, long fine, long answered, long unknown, long underway) {}

    /** The kinds of span in a run's timeline. */
    enum Kind {
        step,
        task,
        phase
    }

    /**
     * A period in which an activity was active.
     *
     * @param instance the id of the process instance
     * @param ended null while any of the executions is unfinished
     * @param times the number of executions in the span; only an activity that ran many times is merged
     * @param millis the total duration of the finished executions
     * @param cancelled whether all executions were interrupted
     */
    record Span(
            String instance,
            String activity,
            String name,
            Kind kind,
            Instant started,
            @Nullable Instant ended,
            long times,
            long millis,
            boolean cancelled) {}

    /**
     * One command line on one node.
     *
     * @param stepName the step's label in the diagram
     * @param input null if it was given nothing to read
     * @param millis how long it took; null while it is not over
     * @param outcome how it ended; null while it is not known
     * @param exit the exit code, if it answered with one
     */
    record Command(
            long no,
            String step,
            String stepName,
            String node,
            String kind,
            String line,
            @Nullable Input input,
            String person,
            Instant sent,
            @Nullable Instant ended,
            @Nullable Long millis,
            @Nullable String outcome,
            @Nullable Integer exit,
            String detail,
            @Nullable Output out,
            @Nullable Output err) {

        Command withOutputs(@Nullable Output out, @Nullable Output err) {
            return new Command(
                    no, step, stepName, node, kind, line, input, person, sent, ended, millis, outcome, exit, detail,
                    out, err);
        }
    }

    /** The size and the hexadecimal SHA-256 of a command's standard input. */
    record Input(long bytes, String sha256) {}

    /**
     * The beginning of a command's output.
     *
     * @param bytes the size of the whole output
     * @param cut whether more than {@code text} is stored
     * @param sha256 the hexadecimal hash of the whole output, including parts not stored; empty if unknown
     */
    record Output(String text, long bytes, boolean cut, String sha256) {}

    /** A person's answer. Clients use {@code no} to fetch the data that the task showed. */
    record Decision(long no, Instant at, String task, String taskName, String person, String choice, String comment) {}

    /**
     * Commands that were searched for.
     *
     * @param commands a portion of them, the newest first
     * @param count how many there are in all
     */
    record FoundCommands(List<Command> commands, long count) {

        FoundCommands {
            commands = List.copyOf(commands);
        }
    }

    /** A bug report, by its number in the run. */
    record Report(int number, Instant at, String title) {}

    record Note(Instant at, String text) {}
}
