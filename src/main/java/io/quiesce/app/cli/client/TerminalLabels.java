package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Text;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.facts.RunEnding;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/** Formats states as coloured labels, and times in the local time zone. */
final class TerminalLabels {

    private TerminalLabels() {}

    static Text label(RunEntry run) {
        return switch (run.status()) {
            case running -> new Text("Running", Text.Style.PLAIN);
            case waiting -> Text.warning("Waiting for an answer");
            case stuck -> Text.bad("Stuck");
            case done -> Text.good("Done");
            case done_with_remarks -> Text.warning("Done, with warnings");
            case not_done -> Text.bad(RunEnding.label(run.outcome()));
            case ended -> Text.warning("Ended");
        };
    }

    static Text label(ClusterEntry cluster) {
        if (cluster.off()) {
            return Text.faint("Off");
        }
        return switch (cluster.state()) {
            case "serves-data" -> Text.good("Healthy");
            case "degraded" -> Text.warning("Degraded");
            case "serves-no-data" -> Text.bad("Down");
            default -> Text.warning("Unknown");
        };
    }

    /** Formats the state of a check, or of one turn in a series. */
    static Text state(String state) {
        String words = state.replace('_', ' ');
        return switch (state) {
            case "done", "ok" -> Text.good(words);
            case "failed", "critical" -> Text.bad(words);
            case "running", "not_needed" -> new Text(words, Text.Style.PLAIN);
            default -> Text.warning(words);
        };
    }

    static String dayAndTime(@Nullable Instant instant) {
        return instant == null ? "never" : formatted("yyyy-MM-dd HH:mm", instant);
    }

    static String time(Instant instant) {
        return formatted("HH:mm:ss", instant);
    }

    private static String formatted(String pattern, Instant instant) {
        return DateTimeFormatter.ofPattern(pattern).format(instant.atZone(ZoneId.systemDefault()));
    }
}
