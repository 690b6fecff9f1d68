package io.quiesce.steps.drain;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.Sample;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.VariableRole;
import io.quiesce.steps.drain.DrainProgress.DrainVerdict;
import io.quiesce.steps.support.DrainSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.runtime.VariableInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Stores the samples of a drain and turns them into variables for the diagram and the form. A drain is a wait for
 * outstanding work, such as unflushed volumes, to reach zero. Each poll yields one sample.
 */
@Described.Part(
        inputs =
                @Described.Input(
                        name = "drainRebasedAt",
                        label = "Waiting anew since",
                        text = "When a person last chose to wait, as Reset wait timeout writes it. From then on the "
                                + "run counts whether anything moves.",
                        kind = InputKind.TEXT,
                        variable = true),
        sets = {
            @Described.Sets(name = "drained", text = "true if nothing is left"),
            @Described.Sets(
                    name = "drainStuck",
                    text = "true if nothing has become less for too long (quiesce.drain.stuck-after)"),
            @Described.Sets(name = "nextSample", text = "how long to wait until the next poll, as a duration"),
            @Described.Sets(
                    name = "drain",
                    roles = VariableRole.EVIDENCE,
                    rows = "rows",
                    text = "what is left, the trend and the forecast, for the form of the decision")
        })
@Component
public final class Drains {

    static final int MAX_ROWS = 100;

    private final Transcript transcript;
    private final DrainSettings settings;
    private final ObjectProvider<RuntimeService> runtime;

    Drains(Transcript transcript, DrainSettings settings, ObjectProvider<RuntimeService> runtime) {
        this.transcript = transcript;
        this.settings = settings;
        this.runtime = runtime;
    }

    /** How long the rest of a drain will take, and whether its recent samples show progress. */
    record Outlook(Optional<Duration> forecast, boolean moving) {}

    /**
     * Stores a sample. The outcome says whether the drain is finished or stuck, and when to sample again.
     *
     * @param drain the name of the drain within the run
     * @param rows one row for each thing that is left; empty when the drain is finished
     */
    public Outcome recordSample(StepContext context, String drain, String unit, List<DrainRow> rows) {
        return recordSample(context, drain, unit, rows, 0, false);
    }

    /**
     * @param planned how many things the plan has counted; some may be done before the first sample
     * @param isHopeless whether waiting cannot help. The drain is then stuck at once, unless a person chose to wait
     */
    public Outcome recordSample(
            StepContext context, String drain, String unit, List<DrainRow> rows, long planned, boolean isHopeless) {
        saveList(context, drain, rows, DrainRow::key);
        DrainProgress progress = progress(context, saveSample(context, drain, unit, rows.size(), planned, rows, ""));
        return outcome(drain, "", stuckIf(isHopeless, context, progress), byAmount(progress), rows);
    }

    /** @param sentence what the wait means for the cluster, for the run's page and the question */
    public Outcome recordSample(StepContext context, String drain, String unit, List<DrainRow> rows, String sentence) {
        saveList(context, drain, rows, DrainRow::key);
        DrainProgress progress = progress(context, saveSample(context, drain, unit, rows.size(), 0, rows, sentence));
        return outcome(drain, "", progress, byAmount(progress), rows);
    }

    private DrainProgress stuckIf(boolean isHopeless, StepContext context, DrainProgress progress) {
        return isHopeless && rebasedNow(context).allMatch(String::isBlank)
                ? new DrainProgress(progress.samples(), progress.rebased(), Duration.ZERO)
                : progress;
    }

    /**
     * Like {@link #recordSample}, for the phase <i>Wait until</i>, whose command may count items without naming them all. A
     * decision therefore applies to such a wait as a whole.
     *
     * @param sentence what a check said; empty if there is none. A new sentence counts as progress
     */
    public Outcome recordPoll(
            StepContext context, String unit, long left, List<DrainRow> rows, String sentence, boolean isHopeless) {
        String drain = CallActivityInputs.phaseOf(context);
        saveList(context, drain, rows, row -> "");
        DrainProgress progress = progress(context, saveSample(context, drain, unit, left, 0, rows, sentence));
        boolean moving = progress.forecast().isPresent() || hasChanged(progress.recent(), Sample::sentence);
        return outcome(
                drain,
                CallActivityInputs.labelOf(context),
                stuckIf(isHopeless, context, progress.rebasedAt(lastChange(progress.samples(), Sample::sentence))),
                new Outlook(progress.forecast(), moving && !isHopeless),
                rows);
    }

    /**
     * Like {@link #recordSample}, for slow items whose rows show their own progress. A changed row counts as progress too,
     * and the forecast comes from the percentages.
     */
    public Outcome recordSampleWithProgress(StepContext context, String drain, String unit, List<DrainRow> rows) {
        DrainProgress progress = progress(context, saveSample(context, drain, unit, rows));
        Instant changed = lastChange(progress.samples(), Sample::rest);
        List<SampledRows> recentRows = progress.recent().stream()
                .map(sample -> new SampledRows(sample.at(), read(sample)))
                .toList();
        return outcome(drain, "", progress.rebasedAt(changed), byPercent(progress, recentRows), rows);
    }

    private static boolean hasChanged(List<Sample> samples, Function<Sample, String> part) {
        return lastChange(samples, part).isAfter(samples.get(0).at());
    }

    private static Instant lastChange(List<Sample> samples, Function<Sample, String> part) {
        Sample last = samples.get(0);
        for (Sample sample : samples) {
            if (!part.apply(sample).equals(part.apply(last))) {
                last = sample;
            }
        }
        return last.at();
    }

    static Outlook byAmount(DrainProgress progress) {
        return new Outlook(progress.forecast(), progress.forecast().isPresent());
    }

    /** @param recentRows the rows of the recent samples */
    static Outlook byPercent(DrainProgress progress, List<SampledRows> recentRows) {
        return new Outlook(PercentForecast.estimate(recentRows), hasChanged(progress.recent(), Sample::rest));
    }

    /** Returns the rows stored with a sample, at most {@link #MAX_ROWS}. */
    public List<DrainRow> read(Sample sample) {
        return List.of(Json.read("a sample of a drain", sample.rest(), DrainRow[].class));
    }

    private Outcome outcome(String drain, String title, DrainProgress progress, Outlook outlook, List<DrainRow> rows) {
        DrainVerdict verdict = progress.verdict();
        return Outcome.done(
                Map.of(
                        "drained", verdict == DrainVerdict.DRAINED,
                        "drainStuck", verdict == DrainVerdict.STUCK,
                        "nextSample", progress.pause(outlook.forecast()).toString()),
                Map.of("drain", DrainView.of(drain, title, progress, outlook, bounded(rows), settings.stuckAfter())));
    }

    /** Stores a sample and returns all samples of the drain, oldest first. */
    public List<Sample> saveSample(StepContext context, String drain, String unit, List<DrainRow> rows) {
        saveList(context, drain, rows, DrainRow::key);
        return saveSample(context, drain, unit, rows.size(), 0, rows, "");
    }

    private void saveList(StepContext context, String drain, List<DrainRow> rows, Function<DrainRow, String> key) {
        transcript.recordList(
                context.workId(),
                drain,
                rows.stream().map(row -> ListedObject.of(key.apply(row), row)).toList());
    }

    private List<Sample> saveSample(
            StepContext context,
            String drain,
            String unit,
            long left,
            long planned,
            List<DrainRow> rows,
            String sentence) {
        List<Sample> before = transcript.samples(context.runId(), drain);
        long total = before.stream().mapToLong(Sample::total).reduce(planned, Math::max);
        Sample sample =
                new Sample(context.now(), left, Math.max(total, left), unit, Json.write(bounded(rows)), sentence);
        transcript.recordSample(context.runId(), drain, sample);
        return Stream.concat(before.stream(), Stream.of(sample)).toList();
    }

    /** Measures a stall from when a person last chose "wait", even if that happened during this sample. */
    private DrainProgress progress(StepContext context, List<Sample> samples) {
        Stream<String> given = Stream.ofNullable(context.inputs().get("drainRebasedAt"));
        Instant rebased = Stream.concat(given, rebasedNow(context))
                .filter(text -> !text.isBlank())
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .orElse(samples.get(0).at());
        return new DrainProgress(samples, rebased, settings.stuckAfter());
    }

    private Stream<String> rebasedNow(StepContext context) {
        RuntimeService engine = runtime.getObject();
        String[] instances = engine.createProcessInstanceQuery().rootProcessInstanceId(context.runId()).list().stream()
                .map(ProcessInstance::getId)
                .toArray(String[]::new);
        var variables = engine.createVariableInstanceQuery().processInstanceIdIn(instances);
        return variables.variableName("drainRebasedAt").list().stream()
                .map(VariableInstance::getValue)
                .filter(String.class::isInstance)
                .map(String.class::cast);
    }

    private static List<DrainRow> bounded(List<DrainRow> rows) {
        return List.copyOf(rows.subList(0, Math.min(rows.size(), MAX_ROWS)));
    }
}
