package io.quiesce.web.auditlog;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.runbooks.forms.VisibleText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** An audit entry, formatted for the audit page. Invisible characters in its texts are made visible. */
public record AuditLine(AuditEntry entry, ZoneId zone) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final Set<AuditKind> BAD =
            EnumSet.of(AuditKind.RUN_ABORTED, AuditKind.RUN_DELETED, AuditKind.HISTORY_DELETED, AuditKind.SEAL_BROKEN);
    private static final Set<AuditKind> REFUSED =
            EnumSet.of(AuditKind.LOGIN_FAILED, AuditKind.REFUSED, AuditKind.INVENTORY_REFUSED);
    private static final List<String> DETAILS =
            List.of("address", "warnings", "accepted", "changed", "snapshot", "seenAt", "byTokenName", "repeats");

    public String time() {
        return TIME.format(entry.at().atZone(zone));
    }

    public String person() {
        return VisibleText.reveal(entry.person());
    }

    public String kind() {
        return AuditKind.named(entry.kind()).map(AuditKind::label).orElseGet(() -> VisibleText.reveal(entry.kind()));
    }

    /** Returns the CSS classes of the entry's icon; empty for an ordinary entry. */
    public String sign() {
        if (entry.forced()) {
            return "q-sign";
        }
        if (BAD.stream().anyMatch(entry::is)) {
            return "q-status q-status-critical";
        }
        return isProblem() || REFUSED.stream().anyMatch(entry::is) ? "q-status q-status-warning" : "";
    }

    /** Also recognises the flush polls that older events call changes. Sealed events cannot be corrected. */
    public boolean isPoll() {
        return entry.is(AuditKind.HOST_POLLED)
                || (entry.is(AuditKind.HOST_CHANGED) && entry.text().startsWith("Sent 'volumes-poll' "));
    }

    public boolean isEvidence() {
        return entry.is(AuditKind.STEP_EVIDENCE);
    }

    private boolean isOfResult() {
        return isEvidence() || entry.is(AuditKind.STEP_RESULT);
    }

    /** Whether the entry is a step result, or a row of one, that is not OK. */
    boolean isProblem() {
        return isOfResult() && !entry.detail("ok").equals("true");
    }

    /** Returns the fragment that selects the entry's step on the run's page; empty if the entry has no activity id. */
    public String stepFragment() {
        boolean hasActivity = isOfResult() || isPoll() || entry.is(AuditKind.HOST_CHANGED);
        return hasActivity ? "#step=" + URLEncoder.encode(entry.detail("step"), StandardCharsets.UTF_8) : "";
    }

    private String seenAt() {
        try {
            return TIME.format(Instant.parse(entry.detail("seenAt")).atZone(zone));
        } catch (DateTimeException altered) {
            return entry.detail("seenAt");
        }
    }

    public boolean isForce() {
        return entry.is(AuditKind.FORCED);
    }

    public String text() {
        return VisibleText.reveal(entry.text());
    }

    public String comment() {
        return quoted(entry.comment());
    }

    public String secondPerson() {
        return VisibleText.reveal(entry.secondPerson());
    }

    public String secondComment() {
        return quoted(entry.detail("secondComment"));
    }

    /** Returns the most useful details that the entry's text omits. The exports contain all details. */
    public String details() {
        return DETAILS.stream()
                .filter(entry.details()::containsKey)
                // older events have only the codes of accepted warnings
                .filter(name ->
                        !name.equals("accepted") || entry.detail("warnings").isEmpty())
                .map(name -> label(name) + VisibleText.reveal(name.equals("seenAt") ? seenAt() : entry.detail(name)))
                .collect(Collectors.joining(" · "));
    }

    public String cluster() {
        return VisibleText.reveal(entry.cluster());
    }

    public String node() {
        return VisibleText.reveal(entry.node());
    }

    private static String quoted(String comment) {
        return comment.isEmpty() ? "" : ": “" + VisibleText.reveal(comment) + "”";
    }

    private static String label(String detail) {
        return switch (detail) {
            case "byTokenName" -> "with the token: ";
            case "seenAt" -> "seen at ";
            case "warnings" -> "";
            default -> detail + ": ";
        };
    }
}
