package io.quiesce.inventory;

import io.quiesce.core.facts.Canonical;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A run that recurs, and that a person approves each time. Pure.
 *
 * @param node empty if the run is about the whole cluster
 * @param variables the further start variables
 * @param cron when the window opens
 * @param askBefore how long before that the run is started, and asks for its approval
 */
public record MaintenanceWindow(
        String runbook,
        String node,
        Map<String, String> variables,
        String reason,
        Timing.Cron cron,
        Duration lasts,
        Duration askBefore) {

    public MaintenanceWindow {
        variables = Map.copyOf(variables);
    }

    /** One occurrence of a window. */
    public record Opening(Instant from, Instant until) {}

    /** Returns the occurrences that open at this time or later. One that would open within another is left out. */
    public Stream<Opening> openings(Instant earliest, ZoneId zone) {
        return Stream.iterate(first(earliest, zone), previous -> first(previous.until(), zone));
    }

    private Opening first(Instant earliest, ZoneId zone) {
        Instant from = cron.next(earliest.minusMillis(1), zone);
        return new Opening(from, from.plus(lasts));
    }

    /** Identifies the entry by what it runs and when, so an edited entry is another one. */
    public String digest(String cluster) {
        Canonical text = new Canonical(cluster)
                .list(runbook, List.of(node, reason, cron.expression().toString(), lasts.toString()));
        new TreeMap<>(variables).forEach((name, value) -> text.add(name).add(value));
        return text.sha256();
    }
}
