package io.quiesce.runs.api;

import io.quiesce.api.NodeEntry;
import io.quiesce.api.RunDetail;
import io.quiesce.api.RunDetail.Activity;
import io.quiesce.api.RunDetail.Progress;
import io.quiesce.api.RunDetail.Series;
import io.quiesce.api.RunDetail.Turn;
import io.quiesce.api.RunEntry;
import io.quiesce.api.RunStatus;
import io.quiesce.plan.Caution;
import io.quiesce.runs.control.KeptReason;
import io.quiesce.runs.control.StartButton;
import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunIncident;
import io.quiesce.runs.history.Tone;
import io.quiesce.runs.live.LiveRun;
import io.quiesce.runs.live.NodeSeen;
import io.quiesce.runs.live.RunSummary;
import io.quiesce.runs.live.ShownChange;
import io.quiesce.runs.series.CurrentChild;
import io.quiesce.runs.series.Forecast;
import io.quiesce.runs.series.SeriesView;
import io.quiesce.runs.series.TurnRow;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts runs. Pure. */
final class RunBodies {

    private RunBodies() {}

    static RunEntry entry(RunFacts run, Tone tone) {
        return new RunEntry(
                run.id(),
                run.runbook().key(),
                run.runbook().name(),
                run.cluster(),
                run.node(),
                run.person(),
                run.reason(),
                status(tone, run.isActive()),
                run.started(),
                run.ended(),
                run.outcome(),
                run.ending());
    }

    static RunStatus status(Tone tone, boolean isActive) {
        return switch (tone) {
            case work -> RunStatus.running;
            case waits -> RunStatus.waiting;
            case bad -> isActive ? RunStatus.stuck : RunStatus.not_done;
            case good -> RunStatus.done;
            case remarks -> RunStatus.done_with_remarks;
            case over -> RunStatus.ended;
        };
    }

    static RunDetail detail(RunEntry entry, LiveRun live) {
        RunSummary summary = live.answer();
        return new RunDetail(
                entry,
                summary.sentence(),
                summary.headline(),
                summary.todo(),
                // a stuck clean-up waits for a person, perhaps for days
                !live.mayChange() || live.kept() == KeptReason.stuck,
                Optional.ofNullable(summary.next()).map(NextRunbook::key).orElse(null),
                live.noAbort(),
                live.hindrance(),
                Optional.ofNullable(live.kept()).map(KeptReason::label).orElse(null),
                live.partOf(),
                live.instances().stream()
                        .flatMap(instance -> instance.incidents().stream())
                        .map(RunIncident::text)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .toList(),
                live.cluster().cautions().stream()
                        .filter(Caution::stillHolds)
                        .map(Caution::text)
                        .toList(),
                live.cluster().openChanges().stream().map(RunBodies::openChange).toList(),
                live.spans().stream()
                        .map(span -> new Activity(
                                span.instance(),
                                span.activity(),
                                span.name(),
                                span.kind().name(),
                                span.started(),
                                span.ended(),
                                span.cancelled()))
                        .toList(),
                live.run().isActive() ? progress(live).orElse(null) : null,
                nodes(live.nodes()),
                Optional.ofNullable(live.series()).map(RunBodies::series).orElse(null));
    }

    private static RunDetail.OpenChange openChange(ShownChange change) {
        String remedy =
                Optional.ofNullable(change.repair()).map(StartButton::runbook).orElse(null);
        return new RunDetail.OpenChange(
                change.node(), change.kind(), change.phrase(), change.run(), change.since(), remedy);
    }

    private static Optional<Progress> progress(LiveRun live) {
        return Optional.ofNullable(live.series())
                .map(SeriesView::current)
                .map(CurrentChild::progress)
                .map(wait -> new Progress(wait.sentence(), wait.left(), wait.total()))
                .or(() -> Optional.ofNullable(live.drain())
                        .filter(drain -> drain.left() > 0 && drain.isAtWork(live.spans()))
                        .map(drain ->
                                new Progress(drain.progressSentence(drain.updated()), drain.left(), drain.total())));
    }

    private static Series series(SeriesView series) {
        return new Series(
                series.progress(),
                series.turns().stream().map(turn -> turn(turn, series)).toList(),
                Optional.ofNullable(series.forecast()).map(Forecast::end).orElse(null));
    }

    private static Turn turn(TurnRow turn, SeriesView series) {
        int stage = turn.marks().indexOf(TurnRow.Mark.active);
        String step = series.running().stream()
                .filter(child -> child.run().equals(turn.run()))
                .map(CurrentChild::step)
                .findFirst()
                .orElse("");
        return new Turn(
                turn.name(),
                word(turn.state()),
                stage < 0 ? "" : series.stages().get(stage),
                step,
                turn.run(),
                turn.started(),
                turn.ended(),
                turn.problem());
    }

    static List<NodeEntry> nodes(List<NodeSeen> nodes) {
        return nodes.stream()
                .map(node -> new NodeEntry(node.name(), word(node.presence()), node.at()))
                .toList();
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
