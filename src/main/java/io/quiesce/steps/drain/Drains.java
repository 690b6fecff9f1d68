package io.quiesce.steps.drain;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.Engine;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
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

    private final DrainSettings settings;
    private final Engine engine;

    Drains(DrainSettings settings, Engine engine) {
        this.settings = settings;
        this.engine = engine;
    }

    /** How long the rest of a drain will take, and whether its recent samples show progress. */
    record Outlook(Optional<Duration> forecast, boolean moving) {}

    /**
     * Stores a sample. The outcome says whether the drain is finished or stuck, and when to sample again.
     *
     * @param drain the name of the drain within the run
     * @param rows one row for each thing that is left; empty when the drain is finished
     */
    public Outcome recordSample(Run run, String drain, String unit, List<DrainRow> rows) {
        return recordSample(run, drain, unit, rows, 0, false);
    }

    /**
     * @param planned how many things the plan has counted; some may be done before the first sample
     * @param isHopeless whether waiting cannot help. The drain is then stuck at once, unless a person chose to wait
     */
    public Outcome recordSample(
            Run run, String drain, String unit, List<DrainRow> rows, long planned, boolean isHopeless) {
        saveList(run, drain, rows, DrainRow::key);
        DrainProgress progress = progress(run, saveSample(run, drain, unit, rows.size(), planned, rows, ""));
        return outcome(drain, "", stuckIf(isHopeless, run, progress), byAmount(progress), rows);
    }

    /** @param sentence what the wait means for the cluster, for the run's page and the question */
    public Outcome recordSample(Run run, String drain, String unit, List<DrainRow> rows, String sentence) {
        saveList(run, drain, rows, DrainRow::key);
        DrainProgress progress = progress(run, saveSample(run, drain, unit, rows.size(), 0, rows, sentence));
        return outcome(drain, "", progress, byAmount(progress), rows);
    }

    private DrainProgress stuckIf(boolean isHopeless, Run run, DrainProgress progress) {
        return isHopeless && rebasedNow(run).allMatch(String::isBlank)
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
            Run run, String unit, long left, List<DrainRow> rows, String sentence, boolean isHopeless) {
        String drain = CallActivityInputs.phaseOf(run);
        saveList(run, drain, rows, row -> "");
        DrainProgress progress = progress(run, saveSample(run, drain, unit, left, 0, rows, sentence));
        boolean moving = progress.forecast().isPresent() || hasChanged(progress.recent(), Sample::sentence);
        return outcome(
                drain,
                CallActivityInputs.labelOf(run),
                stuckIf(isHopeless, run, progress.rebasedAt(lastChange(progress.samples(), Sample::sentence))),
                new Outlook(progress.forecast(), moving && !isHopeless),
                rows);
    }

    /**
     * Like {@link #recordSample}, for slow items whose rows show their own progress. A changed row counts as progress too,
     * and the forecast comes from the percentages.
     */
    public Outcome recordSampleWithProgress(Run run, String drain, String unit, List<DrainRow> rows) {
        DrainProgress progress = progress(run, saveSample(run, drain, unit, rows));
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
    public static List<DrainRow> read(Sample sample) {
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
    public static List<Sample> saveSample(Run run, String drain, String unit, List<DrainRow> rows) {
        saveList(run, drain, rows, DrainRow::key);
        return saveSample(run, drain, unit, rows.size(), 0, rows, "");
    }

    private static void saveList(Run run, String drain, List<DrainRow> rows, Function<DrainRow, String> key) {
        run.transcript()
                .recordList(
                        run.workId(),
                        drain,
                        rows.stream()
                                .map(row -> ListedObject.of(key.apply(row), row))
                                .toList());
    }

    private static List<Sample> saveSample(
            Run run, String drain, String unit, long left, long planned, List<DrainRow> rows, String sentence) {
        List<Sample> before = run.transcript().samples(drain);
        long total = before.stream().mapToLong(Sample::total).reduce(planned, Math::max);
        Sample sample = new Sample(run.now(), left, Math.max(total, left), unit, Json.write(bounded(rows)), sentence);
        run.transcript().recordSample(drain, sample);
        return Stream.concat(before.stream(), Stream.of(sample)).toList();
    }

    /** Measures a stall from when a person last chose "wait", even if that happened during this sample. */
    private DrainProgress progress(Run run, List<Sample> samples) {
        Stream<String> given = Stream.ofNullable(run.inputs().get("drainRebasedAt"));
        Instant rebased = Stream.concat(given, rebasedNow(run))
                .filter(text -> !text.isBlank())
                .map(Instant::parse)
                .max(Comparator.naturalOrder())
                .orElse(samples.get(0).at());
        return new DrainProgress(samples, rebased, settings.stuckAfter());
    }

    private Stream<String> rebasedNow(Run run) {
        RuntimeService runtime = engine.runtime();
        String[] instances = runtime.createProcessInstanceQuery().rootProcessInstanceId(run.id()).list().stream()
                .map(ProcessInstance::getId)
                .toArray(String[]::new);
        var variables = runtime.createVariableInstanceQuery().processInstanceIdIn(instances);
        return variables.variableName("drainRebasedAt").list().stream()
                .map(VariableInstance::getValue)
                .filter(String.class::isInstance)
                .map(String.class::cast);
    }

    private static List<DrainRow> bounded(List<DrainRow> rows) {
        return List.copyOf(rows.subList(0, Math.min(rows.size(), MAX_ROWS)));
    }
}
