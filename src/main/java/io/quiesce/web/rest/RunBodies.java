package io.quiesce.web.rest;

import io.quiesce.core.api.NodeEntry;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunDetail.Activity;
import io.quiesce.core.api.RunDetail.Progress;
import io.quiesce.core.api.RunDetail.Series;
import io.quiesce.core.api.RunDetail.Turn;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.facts.Caution;
import io.quiesce.record.results.ResultRow;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.NextRunbook;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunIncident;
import io.quiesce.web.history.Tone;
import io.quiesce.web.live.CurrentChild;
import io.quiesce.web.live.Forecast;
import io.quiesce.web.live.LiveRun;
import io.quiesce.web.live.NodeSeen;
import io.quiesce.web.live.RunSummary;
import io.quiesce.web.live.SeriesView;
import io.quiesce.web.live.ShownChange;
import io.quiesce.web.live.TurnRow;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts runs to the API's types. Pure. */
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

    /** Advice that ends with a colon leads to a button on the page. The API names that button's runbook instead. */
    private static String advice(RunSummary summary) {
        NextRunbook next = summary.next();
        String todo = summary.todo().text();
        return next != null && todo.endsWith(":") ? "%s run %s.".formatted(todo, next.key()) : todo;
    }

    static RunDetail detail(RunEntry entry, LiveRun live, List<ResultRow> answers) {
        RunSummary summary = live.answer();
        return new RunDetail(
                entry,
                summary.sentence(),
                // only the pages shorten what a working run waits for
                summary.tone() == Tone.work ? summary.sentence() : summary.headline(),
                advice(summary),
                // a stuck clean-up waits for a person, perhaps for days
                !live.mayChange() || live.kept() == RetainedLockReason.stuck,
                Optional.ofNullable(summary.next()).map(NextRunbook::key).orElse(null),
                live.noAbort(),
                live.hindrance(),
                Optional.ofNullable(live.kept()).map(RetainedLockReason::label).orElse(null),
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
                Optional.ofNullable(live.series()).map(RunBodies::series).orElse(null),
                live.finalCheck(),
                answers.stream()
                        .map(row -> new RunDetail.Answer(
                                row.node(), row.cell("status").toLowerCase(Locale.ROOT), row.cell("answer")))
                        .toList());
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
                        .filter(drain -> drain.left() > 0 && drain.isInProgress(live.spans()))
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
