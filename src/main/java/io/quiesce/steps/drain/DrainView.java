package io.quiesce.steps.drain;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remainder;
import io.quiesce.core.facts.RemainingCount;
import io.quiesce.core.facts.RemainingItem;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.Sample;
import io.quiesce.steps.drain.DrainProgress.DrainVerdict;
import io.quiesce.steps.drain.Drains.Outlook;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The drain as its form shows it; see the catalogue of the processes.
 *
 * @param name the name under which the whole list is stored
 * @param title the label of the wait; empty if its form has a title of its own
 * @param sentence what the polled check last said; empty for any other wait
 * @param status how long it has waited or stalled, in one sentence
 * @param stallLimit how long it may make no progress before a person is asked
 * @param trend the progress so far, in one sentence
 * @param nodes the nodes on which something is left
 * @param forecast how long the rest will take; empty if unknown
 */
record DrainView(
        String name,
        String title,
        String sentence,
        String unit,
        long left,
        long total,
        String why,
        String verdict,
        String status,
        String stallLimit,
        String trend,
        String nodes,
        String forecast,
        String since,
        String updated,
        List<DrainRow> rows) {

    private static final int NAMED_NODES = 6;

    static DrainView of(
            String name,
            String title,
            DrainProgress progress,
            Outlook outlook,
            List<DrainRow> rows,
            Duration stallLimit) {
        Sample latest = progress.latest();
        boolean stuck = progress.verdict() == DrainVerdict.STUCK;
        String pace = outlook.moving() ? "moving" : "slow";
        String forecast = outlook.forecast()
                .map(left -> "about " + Durations.text(left) + " more at this rate")
                .orElse("");
        return new DrainView(
                name,
                title,
                latest.sentence(),
                Naming.unit(latest.total(), latest.unit()),
                latest.left(),
                latest.total(),
                stuck ? "stuck" : "limit",
                stuck ? "stuck" : pace,
                status(progress),
                Durations.text(stallLimit),
                trend(progress, rows),
                nodes(rows, latest.left()),
                stuck ? "" : forecast,
                TimeFormat.text(progress.samples().get(0).at()),
                TimeFormat.text(latest.at()),
                rows);
    }

    private static String status(DrainProgress progress) {
        if (progress.verdict() != DrainVerdict.STUCK) {
            Duration waited = Duration.between(
                    progress.samples().get(0).at(), progress.latest().at());
            return "Still waiting after %s.".formatted(rounded(waited));
        }
        return progress.stuckAfter().isZero()
                ? "Waiting alone will not help."
                : "No progress for %s.".formatted(rounded(progress.quietFor()));
    }

    private static String rounded(Duration time) {
        return Durations.text(time.truncatedTo(time.toMinutes() < 2 ? ChronoUnit.SECONDS : ChronoUnit.MINUTES));
    }

    /** Names the nodes of the rows, and says so if the rows are only part of what is left. */
    private static String nodes(List<DrainRow> rows, long left) {
        List<String> nodes =
                rows.stream().map(DrainRow::node).distinct().sorted().toList();
        return nodes.isEmpty()
                ? "unknown nodes"
                : Naming.firstFew(nodes, NAMED_NODES) + (rows.size() < left ? ", and possibly others" : "");
    }

    private static String trend(DrainProgress progress, List<DrainRow> rows) {
        Sample latest = progress.latest();
        List<RemainingCount> counts = progress.samples().stream()
                .map(sample -> new RemainingCount(sample.at(), sample.left()))
                .toList();
        List<RemainingItem> items = rows.stream()
                .map(row -> new RemainingItem(row.what(), row.disk(), row.usedBy(), row.bytes()))
                .toList();
        return new Remainder(latest.unit(), latest.total(), counts, items).sentence(latest.at());
    }
}
