package io.quiesce.record.audit;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Something to record in the {@link AuditLog}. A value that does not apply is the empty text. Any text is accepted: the
 * log masks and shortens it.
 *
 * @param person who did it
 * @param secondPerson who confirmed it
 * @param comment in the person's words
 * @param forced whether somebody forced, accepted or skipped something
 * @param text what happened, without the person, such as "Approved the plan"
 * @param details a few named facts. If they are too long together, the last ones are shortened
 */
public record AuditEvent(
        AuditKind kind,
        String person,
        String secondPerson,
        String cluster,
        String node,
        String runId,
        String runbook,
        String comment,
        boolean forced,
        String text,
        Map<String, String> details) {

    public AuditEvent {
        details = Collections.unmodifiableMap(new LinkedHashMap<>(details));
    }

    public static AuditEvent of(AuditKind kind, String person, String text) {
        return new AuditEvent(kind, person, "", "", "", "", "", "", false, text, Map.of());
    }

    public AuditEvent withSecondPerson(String name) {
        return new AuditEvent(kind, person, name, cluster, node, runId, runbook, comment, forced, text, details);
    }

    public AuditEvent withCluster(String name) {
        return new AuditEvent(kind, person, secondPerson, name, node, runId, runbook, comment, forced, text, details);
    }

    public AuditEvent withNode(String name) {
        return new AuditEvent(
                kind, person, secondPerson, cluster, name, runId, runbook, comment, forced, text, details);
    }

    /** Unless the event names a runbook, the log adds the runbook, cluster and node of this run. */
    public AuditEvent withRun(String id) {
        return new AuditEvent(kind, person, secondPerson, cluster, node, id, runbook, comment, forced, text, details);
    }

    public AuditEvent withRunbook(String id) {
        return new AuditEvent(kind, person, secondPerson, cluster, node, runId, id, comment, forced, text, details);
    }

    public AuditEvent withComment(String words) {
        return new AuditEvent(kind, person, secondPerson, cluster, node, runId, runbook, words, forced, text, details);
    }

    public AuditEvent asForced() {
        return new AuditEvent(kind, person, secondPerson, cluster, node, runId, runbook, comment, true, text, details);
    }

    /** Adds a detail, unless its value is empty. */
    public AuditEvent with(String name, Object value) {
        Map<String, String> more = new LinkedHashMap<>(details);
        if (!value.toString().isEmpty()) {
            more.put(name, value.toString());
        }
        return new AuditEvent(kind, person, secondPerson, cluster, node, runId, runbook, comment, forced, text, more);
    }

    /** Adds a detail that long details cannot crowd out. */
    AuditEvent withFirst(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(Map.of(name, value));
        more.putAll(details);
        return new AuditEvent(kind, person, secondPerson, cluster, node, runId, runbook, comment, forced, text, more);
    }
}
