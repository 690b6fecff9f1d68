package io.quiesce.record.audit;

import static io.quiesce.record.audit.LineText.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * A stored {@link AuditEvent}: one row of {@code audit_event}.
 *
 * @param no unique. Numbers have gaps, and a lower one may be committed later
 * @param kind an {@link AuditKind#value()}, unless a later release wrote the row or somebody altered it
 * @param imported whether it was copied from the records of a run from before V56
 */
public record AuditEntry(
        long no,
        Instant at,
        String kind,
        String category,
        String person,
        String secondPerson,
        String cluster,
        String node,
        String runId,
        String runbook,
        String comment,
        boolean forced,
        boolean imported,
        String text,
        Map<String, String> details) {

    /** The columns that {@link #read} needs. */
    public static final String COLUMNS = """
            no, happened_at, kind, category, person, second_person, cluster, node, run_id, runbook, comment_text,
                forced, imported, text, details""";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    public AuditEntry {
        details = Collections.unmodifiableMap(new TreeMap<>(details));
    }

    /** Reads a row with all columns. Accepts an altered row too, so that a seal can name it. */
    public static AuditEntry read(ResultSet row, int index) throws SQLException {
        return new AuditEntry(
                row.getLong("no"),
                row.getObject("happened_at", OffsetDateTime.class).toInstant(),
                row.getString("kind"),
                row.getString("category"),
                row.getString("person"),
                row.getString("second_person"),
                row.getString("cluster"),
                row.getString("node"),
                row.getString("run_id"),
                row.getString("runbook"),
                row.getString("comment_text"),
                row.getBoolean("forced"),
                row.getBoolean("imported"),
                row.getString("text"),
                details(row.getString("details")));
    }

    private static Map<String, String> details(String stored) {
        Map<String, String> details = new TreeMap<>();
        Json.parse(stored)
                .map(JsonNode::properties)
                .ifPresent(all -> all.forEach(
                        each -> details.put(each.getKey(), each.getValue().asText())));
        return LineText.object(details).equals(stored) ? details : Map.of("unreadable", stored);
    }

    public boolean is(AuditKind wanted) {
        return kind.equals(wanted.value());
    }

    /** Returns the empty text if there is no such detail. */
    public String detail(String name) {
        return details.getOrDefault(name, "");
    }

    /**
     * Returns the event's one line of JSON, without a line break. It holds every column, and depends on nothing else.
     * Seals cover it as UTF-8, so its form must never change.
     */
    public String jsonLine() {
        return "{\"no\":" + no
                + ",\"time\":" + quoted(TIME.format(at))
                + ",\"kind\":" + quoted(kind)
                + ",\"category\":" + quoted(category)
                + ",\"person\":" + quoted(person)
                + ",\"secondPerson\":" + quoted(secondPerson)
                + ",\"cluster\":" + quoted(cluster)
                + ",\"node\":" + quoted(node)
                + ",\"run\":" + quoted(runId)
                + ",\"runbook\":" + quoted(runbook)
                + ",\"forced\":" + forced
                + ",\"imported\":" + imported
                + ",\"text\":" + quoted(text)
                + ",\"comment\":" + quoted(comment)
                + ",\"details\":" + LineText.object(details)
                + "}";
    }
}
