package io.quiesce.web.evidence;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remainder;
import io.quiesce.core.facts.RemainingCount;
import io.quiesce.core.facts.RemainingItem;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * The progress of a drain over time.
 *
 * @param samples pairs of epoch milliseconds and the remaining amount in {@code unit}; the oldest first
 * @param rows the items that remained at the latest sample, one object each
 * @param sentence what the polled check last said; empty for any other wait
 */
public record DrainChart(
        String name,
        String unit,
        long total,
        long left,
        Instant updated,
        List<long[]> samples,
        JsonNode rows,
        String sentence) {

    /** Formats an amount, such as {@code 1 volume}. The caller passes the unit in the plural. */
    public static String amount(long number, String unit) {
        return number + " " + Naming.unit(number, unit);
    }

    /** Whether the run still waits for this drain. It does not once the phase of the latest sample has ended. */
    public boolean isInProgress(List<TimelineSpan> spans) {
        return spans.stream()
                .filter(span -> span.kind() == SpanKind.phase && !updated.isBefore(span.started()))
                .noneMatch(phase -> phase.ended() != null && !updated.isAfter(phase.ended()));
    }

    /**
     * Such as {@code waiting for 14 services on 3 nodes}; the rows have the names. Empty if a check waits for one thing,
     * or has no name for its things: only its sentence can describe those.
     */
    @JsonProperty
    public String waitingFor() {
        if (!sentence.isEmpty() && (left == 1 || unit.equals("things"))) {
            return "";
        }
        // a large sample stores only some of its rows, so the number of nodes could be too low
        List<String> nodes = rows.size() < left || Set.of("nodes", "hosts").contains(unit)
                ? List.of()
                : rows.findValuesAsText("node").stream()
                        .filter(node -> !node.isEmpty())
                        .distinct()
                        .toList();
        String where = nodes.size() == 1 ? nodes.get(0) : Naming.counted(nodes.size(), "node");
        return "waiting for " + amount(left, unit) + (nodes.isEmpty() ? "" : " on " + where);
    }

    /** Describes the progress as of the latest sample, in one sentence. */
    @JsonProperty("known")
    String progressSentence() {
        return progressSentence(updated);
    }

    /** Describes the progress in one sentence, without a full stop. */
    public String progressSentence(Instant now) {
        if (!sentence.isEmpty()) {
            return sentence.replaceFirst("\\.$", "");
        }
        List<RemainingCount> counts = samples.stream()
                .map(sample -> new RemainingCount(Instant.ofEpochMilli(sample[0]), sample[1]))
                .toList();
        List<RemainingItem> items = rows.valueStream().map(DrainChart::item).toList();
        return new Remainder(unit, total, counts, items).sentence(now);
    }

    /** Older samples lack fields. */
    private static RemainingItem item(JsonNode row) {
        return new RemainingItem(
                row.path("what").asText(),
                row.hasNonNull("disk") ? row.path("disk").asText() : null,
                row.hasNonNull("usedBy") ? row.path("usedBy").asText() : null,
                row.hasNonNull("bytes") ? row.path("bytes").asLong() : null);
    }
}
