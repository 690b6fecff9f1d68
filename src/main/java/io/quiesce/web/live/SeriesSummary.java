package io.quiesce.web.live;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.series.TurnState;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The summary of a series that is active, and has no question or incident of its own. Pure. */
final class SeriesSummary {

    private static final Todo LET_IT_WORK = Todo.noneBut("If a step fails or times out, the run stops and asks you.");

    private static final String ENDING = "Wait. A run that is past its point of no return brings its node back first,"
            + " and asks you if the node stays down. Then the cluster lock is released.";

    private SeriesSummary() {}

    /** @param usual the summary that any run would have */
    static RunSummary summarize(RunSummary usual, String cluster, SeriesView series, boolean isAborted, Instant now) {
        if (!series.begun()) {
            int all = series.turns(TurnState.WAITING).size();
            return series.planned() < all
                    ? new RunSummary(
                            Tone.work,
                            "%s: %d of %d plans are ready.".formatted(cluster, series.planned(), all),
                            usual.todo())
                    : usual;
        }
        String progress = "%s: %s%s.".formatted(cluster, isAborted ? "aborted with " : "", series.progress());
        CurrentChild current = series.current();
        if (current != null && current.broken()) {
            return new RunSummary(
                    Tone.bad,
                    "%s A step is stuck on %s.".formatted(progress, current.turn()),
                    "Open its steps and output below. Fix the cause, then choose Try again there.");
        }
        if (current != null && current.asks()) {
            return new RunSummary(
                    Tone.waits,
                    "%s %s is waiting for an answer.".formatted(progress, current.turn()),
                    RunSummary.ANSWER);
        }
        if (isAborted) {
            String waits = current == null ? "" : " The run on %s is still ending.".formatted(current.turn());
            return new RunSummary(Tone.work, progress + waits, ENDING);
        }
        return new RunSummary(Tone.work, progress + outlook(series, now), LET_IT_WORK);
    }

    private static String outlook(SeriesView series, Instant now) {
        CurrentChild current = series.current();
        if (series.pausesNext() && !series.turns(TurnState.WAITING).isEmpty()) {
            return current == null ? "" : " It pauses after %s.".formatted(current.turn());
        }
        Forecast forecast = series.forecast();
        return forecast == null ? "" : " It ends at about %s.".formatted(time(forecast.end(), now));
    }

    private static String time(Instant moment, Instant now) {
        ZonedDateTime local = moment.atZone(TimeFormat.zone());
        boolean isToday = local.toLocalDate().equals(LocalDate.ofInstant(now, TimeFormat.zone()));
        return DateTimeFormatter.ofPattern(isToday ? "HH:mm" : "HH:mm 'on' EEE d MMM", Locale.ENGLISH)
                .format(local);
    }
}
