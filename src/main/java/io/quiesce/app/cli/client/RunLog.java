package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunDetail.Activity;
import io.quiesce.core.api.RunDetail.Turn;
import io.quiesce.core.api.RunStatus;
import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Prints each event of a run once, and shows the current step on a line that is overwritten. Not thread-safe. */
final class RunLog {

    private final Console console;
    private final Set<String> printed = new HashSet<>();

    private record Event(String key, Instant at, String state, String name, String detail) {}

    RunLog(Console console) {
        this.console = console;
    }

    void update(RunDetail detail) {
        List<Event> events = new ArrayList<>();
        for (Activity step : detail.activities()) {
            Instant ended = step.ended();
            if (ended != null
                    && step.instance().equals(detail.run().id())
                    && !step.kind().equals("task")) {
                // a step that has failed has ended too, so this does not say "done"
                String key = step.id() + step.started();
                events.add(new Event(
                        key, ended, step.cancelled() ? "cancelled" : "", step.name(), took(step.started(), ended)));
            }
        }
        turns(detail).forEach(turn -> addEvent(turn, events));
        events.sort(Comparator.comparing(Event::at));
        events.stream().filter(event -> printed.add(event.key())).forEach(this::print);

        detail.incidents().forEach(incident -> once(Text.bad("Stuck: " + incident)));
        if (detail.run().status() == RunStatus.stuck && !detail.advice().isEmpty()) {
            once(Text.bold(detail.advice()));
        }
        if (detail.hindrance() != null) {
            once(Text.warning(detail.hindrance()));
        }
        showProgress(detail);
    }

    private static void addEvent(Turn turn, List<Event> events) {
        Instant started = turn.started();
        Instant ended = turn.ended();
        if (started != null) {
            events.add(new Event(turn.name() + turn.run(), started, "", turn.name() + " started", ""));
        }
        if (started != null && ended != null) {
            events.add(new Event(
                    turn.name() + turn.run() + turn.state(),
                    ended,
                    turn.state(),
                    turn.name(),
                    (took(started, ended) + "  " + turn.problem()).strip()));
        }
    }

    private void print(Event event) {
        console.line(
                Text.faint(TerminalLabels.time(event.at())),
                "  " + event.name(),
                event.state().isEmpty() ? "" : " ",
                TerminalLabels.state(event.state()),
                Text.faint(event.detail().isEmpty() ? "" : "  " + event.detail()));
    }

    private void once(Text text) {
        if (printed.add(text.value())) {
            console.line(text);
        }
    }

    private void showProgress(RunDetail detail) {
        List<String> parts = new ArrayList<>();
        if (detail.series() != null) {
            parts.add(detail.series().progress());
        }
        List<String> running = turns(detail)
                .filter(turn -> turn.state().equals("running"))
                .map(turn -> turn.name() + ": " + (turn.step().isEmpty() ? turn.stage() : turn.step()))
                .toList();
        parts.addAll(running.isEmpty() ? List.of(detail.sentence()) : running);
        if (detail.progress() != null) {
            parts.add(detail.progress().sentence());
        }
        console.progress(String.join(" | ", parts));
    }

    void printEnd(RunDetail detail) {
        console.line();
        turns(detail)
                .filter(turn -> turn.started() == null)
                .forEach(turn -> console.line(
                        turn.name(),
                        " ",
                        TerminalLabels.state(turn.state().equals("waiting") ? "not_reached" : turn.state())));
        if (!detail.answers().isEmpty()) {
            Table table = new Table("Node", "Result", "Answer");
            detail.answers()
                    .forEach(each -> table.row(each.node(), TerminalLabels.state(each.status()), each.sentence()));
            console.table(table);
        }
        console.line(TerminalLabels.label(detail.run()), ": ", Text.bold(detail.headline()));
        if (!detail.sentence().equals(detail.headline())) {
            console.line(detail.sentence());
        }
        if (!detail.advice().isEmpty()) {
            console.line(detail.advice());
        }
        detail.warnings().forEach(warning -> console.line(Text.warning(warning)));
        detail.openChanges()
                .forEach(change -> console.line(
                        "Still in effect: ",
                        change.node().isEmpty() ? change.text() : change.node() + ": " + change.text()));
        if (detail.kept() != null) {
            console.line(Text.warning("The cluster stays locked. " + detail.kept()));
        }
        if (detail.next() != null) {
            console.line("Next runbook: ", detail.next());
        }
    }

    private static Stream<Turn> turns(RunDetail detail) {
        return detail.series() == null ? Stream.empty() : detail.series().turns().stream();
    }

    private static String took(Instant started, Instant ended) {
        Duration duration = Duration.between(started, ended);
        return duration.toSeconds() < 1 ? "" : Durations.exactText(duration);
    }
}
