package io.quiesce.web.auditlog;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.runbooks.forms.VisibleText;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A row of the audit page. It shows one entry, or collapses routine ones: a run's changes of one day, its polls of one
 * day, or the OK rows of one step result.
 *
 * @param lines newest first; never empty
 * @param day the heading above the row; empty unless the row is the first of its day
 * @param firstSealed whether the divider between unsealed and sealed entries is drawn above this row
 */
public record AuditRow(List<AuditLine> lines, String day, boolean firstSealed) {

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM uuuu", Locale.ENGLISH);

    /** Routine entries with the same key are collapsed into one row. */
    private record CollapseKey(
            String runId,
            String person,
            String cluster,
            LocalDate day,
            boolean unsealed,
            boolean isPoll,
            String result) {}

    /**
     * @param entries newest first
     * @param unsealed the numbers of the entries that no seal covers. They need not be the newest
     */
    public static List<AuditRow> of(List<AuditEntry> entries, Set<Long> unsealed, ZoneId zone) {
        List<List<AuditLine>> groups = folded(entries, unsealed, zone);
        int firstSealed = groups.size();
        while (firstSealed > 0
                && !unsealed.contains(groups.get(firstSealed - 1).get(0).entry().no())) {
            firstSealed--;
        }
        List<AuditRow> rows = new ArrayList<>();
        String previousDay = "";
        for (List<AuditLine> lines : groups) {
            String day = DAY.format(lines.get(0).entry().at().atZone(zone));
            rows.add(new AuditRow(lines, day.equals(previousDay) ? "" : day, rows.size() == firstSealed));
            previousDay = day;
        }
        return rows;
    }

    private static List<List<AuditLine>> folded(List<AuditEntry> entries, Set<Long> unsealed, ZoneId zone) {
        Map<Object, List<AuditLine>> groups = new LinkedHashMap<>();
        for (AuditEntry entry : entries) {
            LocalDate day = LocalDate.ofInstant(entry.at(), zone);
            AuditLine line = new AuditLine(entry, zone);
            boolean isRoutine =
                    entry.is(AuditKind.HOST_CHANGED) || line.isPoll() || (line.isEvidence() && !line.isProblem());
            Object key = isRoutine && !entry.forced()
                    ? new CollapseKey(
                            entry.runId(),
                            entry.person(),
                            entry.cluster(),
                            day,
                            unsealed.contains(entry.no()),
                            line.isPoll(),
                            entry.detail("result"))
                    : entry.no();
            groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(line);
        }
        return List.copyOf(groups.values());
    }

    public AuditLine newest() {
        return lines.get(0);
    }

    public boolean isFolded() {
        return lines.size() > 1;
    }

    public String kind() {
        if (newest().isPoll()) {
            return "Polls";
        }
        return isFolded() && !newest().isEvidence() ? "Changes" : newest().kind();
    }

    /** Returns the title of a collapsed row, such as "Changed 3 hosts". */
    public String title() {
        long hosts = lines.stream().map(AuditLine::node).distinct().count();
        String place = hosts == 1 ? newest().node() : hosts + " hosts";
        if (newest().isEvidence()) {
            return VisibleText.reveal(newest().entry().detail("title")) + ": evidence from " + place;
        }
        return (newest().isPoll() ? "Polled " : "Changed ") + place;
    }

    public String extent() {
        if (newest().isEvidence()) {
            return lines.size() + " entries";
        }
        return (newest().isPoll() ? "since " : lines.size() + " changes since ")
                + lines.getLast().time().substring(0, "00:00".length());
    }
}
