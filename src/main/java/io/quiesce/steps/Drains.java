package io.quiesce.steps;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quiesce.json.Json;
import io.quiesce.plan.Naming;
import io.quiesce.plan.Remainder;
import io.quiesce.steps.DrainProgress.Verdict;
import io.quiesce.steps.PercentForecast.Look;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.InputKind;
import io.quiesce.work.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.runtime.VariableInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Stores the samples of a drain and turns them into variables for the diagram and the form. */
@Described.Part(
        inputs =
                @Described.Input(
                        name = "drainRebasedAt",
                        label = "Waiting anew since",
                        text = "When a person last chose to wait, as the step that arms the limit again writes it."
                                + " From then on the run counts whether anything moves.",
                        kind = InputKind.TEXT,
                        variable = true),
        sets = {
            @Described.Sets(name = "drained", text = "true if nothing is left"),
            @Described.Sets(
                    name = "drainStuck",
                    text = "true if nothing has become less for too long (quiesce.drain.stuck-after)"),
            @Described.Sets(name = "nextSample", text = "how long to wait until the next sample, as a duration"),
            @Described.Sets(
                    name = "drain",
                    text = "what is left, the trend and the forecast, for the form of the decision")
        })
@Component
public final class Drains {

    static final int MOST_ROWS = 100;

    private final Transcript transcript;
    private final DrainSettings settings;
    private final ObjectProvider<RuntimeService> runtime;
    private final Clock clock;

    Drains(Transcript transcript, DrainSettings settings, ObjectProvider<RuntimeService> runtime, Clock clock) {
        this.transcript = transcript;
        this.settings = settings;
        this.runtime = runtime;
        this.clock = clock;
    }

    /**
     * One thing that is left.
     *
     * @param percent how much of it is done; null if unknown
     * @param disk the disk name that people know, as in {@link Remainder.Thing}
     * @param usedBy the kind of thing that uses the disk; null if the drain waits for the disk itself
     * @param bytes an upper bound of the size; null if the storage reports none
     */
    public record Row(
            String what,
            String node,
            String state,
            String left,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double percent,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String disk,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String usedBy,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long bytes) {

        public Row(String what, String node, String state) {
            this(what, node, state, "");
        }

        public Row(String what, String node, String state, String left) {
            this(what, node, state, left, null);
        }

        public Row(String what, String node, String state, String left, @Nullable Double percent) {
            this(what, node, state, left, percent, null, null, null);
        }

        /** Returns {@code bytes} in human-readable form. */
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        @JsonInclude(JsonInclude.Include.NON_NULL)
        public @Nullable String size() {
            return bytes == null ? null : Naming.size(bytes);
        }

        /** A volume that people know as a disk. */
        public static Row ofDisk(String what, String node, String state, String disk, OptionalLong bytes) {
            return bytes.isEmpty()
                    ? new Row(what, node, state, "", null, disk, null, null)
                    : new Row(what, node, state, Naming.size(bytes.getAsLong()), null, disk, null, bytes.getAsLong());
        }

        /** Something that still uses a disk. */
        public static Row ofUser(String what, String node, String disk, String kind, String usedBy) {
            return new Row(what, node, disk, kind, null, disk, usedBy, null);
        }
    }

    /**
     * The expected course of a drain.
     *
     * @param moving whether the recent samples show progress
     */
    record Outlook(Optional<Duration> forecast, boolean moving) {}

    /**
     * Stores a sample. The outcome says whether the drain is finished or stuck, and when to sample again.
     *
     * @param drain the name of the drain within the run
     * @param rows one row for each thing that is left; empty when the drain is finished
     */
    public Outcome sampled(Assignment assignment, String drain, String unit, List<Row> rows) {
        return sampled(assignment, drain, unit, rows.size(), rows);
    }

    /** As {@link #sampled(Assignment, String, String, List)}, for things that are counted and not all named. */
    Outcome sampled(Assignment assignment, String drain, String unit, long left, List<Row> rows) {
        DrainProgress progress = progress(assignment, keep(assignment, drain, unit, left, rows));
        return outcome(progress, byAmount(progress), rows);
    }

    /**
     * Like {@link #sampled}, for slow items whose rows show their own progress. A changed row counts as progress too,
     * and the forecast comes from the percentages.
     */
    public Outcome sampledWithProgress(Assignment assignment, String drain, String unit, List<Row> rows) {
        DrainProgress progress = progress(assignment, keep(assignment, drain, unit, rows));
        Instant changed = lastChange(progress.samples());
        List<Look> looks = progress.recent().stream()
                .map(sample -> new Look(sample.at(), read(sample)))
                .toList();
        return outcome(progress.rebasedAt(changed), byPercent(progress, looks), rows);
    }

    private static Instant lastChange(List<Sample> samples) {
        Sample last = samples.get(0);
        for (Sample sample : samples) {
            if (!sample.rest().equals(last.rest())) {
                last = sample;
            }
        }
        return last.at();
    }

    static Outlook byAmount(DrainProgress progress) {
        return new Outlook(progress.forecast(), progress.perSecond().isPresent());
    }

    /** @param looks the rows of the recent samples */
    static Outlook byPercent(DrainProgress progress, List<Look> looks) {
        List<Sample> recent = progress.recent();
        return new Outlook(
                PercentForecast.of(looks),
                lastChange(recent).isAfter(recent.get(0).at()));
    }

    /** Returns the rows stored with a sample, at most {@link #MOST_ROWS}. */
    public List<Row> read(Sample sample) {
        return List.of(Json.read("a sample of a drain", sample.rest(), Row[].class));
    }

    private static Outcome outcome(DrainProgress progress, Outlook outlook, List<Row> rows) {
        Verdict verdict = progress.verdict();
        return Outcome.done(
                Map.of(
                        "drained", verdict == Verdict.DRAINED,
                        "drainStuck", verdict == Verdict.STUCK,
                        "nextSample", progress.pause(outlook.forecast()).toString()),
                Map.of("drain", DrainView.of(progress, outlook, bounded(rows))));
    }

    /** Stores a sample and returns all samples of the drain, oldest first. */
    public List<Sample> keep(Assignment assignment, String drain, String unit, List<Row> rows) {
        return keep(assignment, drain, unit, rows.size(), rows);
    }

    private List<Sample> keep(Assignment assignment, String drain, String unit, long left, List<Row> rows) {
        List<Sample> before = transcript.samples(assignment.rootId(), drain);
        long total = before.stream().mapToLong(Sample::total).max().orElse(0);
        Sample sample = new Sample(Instant.now(clock), left, Math.max(total, left), unit, Json.write(bounded(rows)));
        transcript.sampled(assignment.rootId(), drain, sample);
        List<Sample> samples = new ArrayList<>(before);
        samples.add(sample);
        return samples;
    }

    private DrainProgress progress(Assignment assignment, List<Sample> samples) {
        return new DrainProgress(
                samples, rebased(assignment).orElse(samples.get(0).at()), settings.stuckAfter());
    }

    /** Returns when a person last chose "wait", even if that happened during this sample. */
    private Optional<Instant> rebased(Assignment assignment) {
        return Stream.concat(Stream.ofNullable(assignment.inputs().get("drainRebasedAt")), rebasedNow(assignment))
                .filter(text -> !text.isBlank())
                .map(Instant::parse)
                .max(Comparator.naturalOrder());
    }

    private Stream<String> rebasedNow(Assignment assignment) {
        RuntimeService engine = runtime.getObject();
        String[] instances =
                engine.createProcessInstanceQuery().rootProcessInstanceId(assignment.rootId()).list().stream()
                        .map(ProcessInstance::getId)
                        .toArray(String[]::new);
        return engine
                .createVariableInstanceQuery()
                .processInstanceIdIn(instances)
                .variableName("drainRebasedAt")
                .list()
                .stream()
                .map(VariableInstance::getValue)
                .filter(String.class::isInstance)
                .map(String.class::cast);
    }

    private static List<Row> bounded(List<Row> rows) {
        return List.copyOf(rows.subList(0, Math.min(rows.size(), MOST_ROWS)));
    }
}
