package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to shut clusters down if the power fails, and its approval by a second person, if any. Pure.
 *
 * @param backend whether the backend nodes are powered off too
 * @param until when the approval expires
 * @param approvedBy the second person; null until approved, like {@code approvedAt}
 * @param withdrawnBy null unless the request is withdrawn, like {@code withdrawnAt}
 */
public record Approval(
        long no,
        List<String> clusters,
        boolean backend,
        IfNotReady ifNotReady,
        String reason,
        Instant until,
        String askedBy,
        Instant askedAt,
        @Nullable String approvedBy,
        @Nullable Instant approvedAt,
        @Nullable String withdrawnBy,
        @Nullable Instant withdrawnAt) {

    /** The group of the second person. */
    static final String APPROVER = "approver";

    /** The maximum number of findings that {@link #whyNotCovered} lists. */
    private static final int NAMED = 5;

    public Approval {
        clusters = List.copyOf(clusters);
    }

    /** The state of an approval, with the label that people see. */
    public enum ApprovalState {
        ASKED("awaiting approval"),
        APPROVED("approved"),
        OVER("expired"),
        WITHDRAWN("withdrawn");

        private final String label;

        ApprovalState(String word) {
            this.label = word;
        }

        public String label() {
            return label;
        }
    }

    boolean goesOn() {
        return ifNotReady == IfNotReady.GO_ON;
    }

    /** Returns the last day on which the approval is valid. */
    public LocalDate lastDay(ZoneId zone) {
        return lastDay(until, zone);
    }

    static LocalDate lastDay(Instant until, ZoneId zone) {
        return LocalDate.ofInstant(until.minusMillis(1), zone);
    }

    public ApprovalState state(Instant now) {
        if (withdrawnBy != null) {
            return ApprovalState.WITHDRAWN;
        }
        if (!now.isBefore(until)) {
            return ApprovalState.OVER;
        }
        return approvedBy == null ? ApprovalState.ASKED : ApprovalState.APPROVED;
    }

    /** Whether the approval was valid when the power failed. One that is given later covers only later failures. */
    boolean covers(String cluster, Instant failure) {
        return clusters.contains(cluster)
                && state(failure) == ApprovalState.APPROVED
                && approvedAt != null
                && !approvedAt.isAfter(failure);
    }

    /** Returns why this person may not approve the request; empty if the person may. */
    public Optional<String> refusal(String person, Collection<String> groups, Instant now, SamePerson same) {
        ApprovalState state = state(now);
        if (state != ApprovalState.ASKED) {
            return Optional.of("This request can no longer be approved: it is %s.".formatted(state.label()));
        }
        if (ServiceAccounts.isServiceAccount(groups)) {
            return Optional.of(ServiceAccounts.NO_PERSON);
        }
        if (same.isSame(askedBy, person)) {
            return Optional.of("%s made this request, so a different person must approve it.".formatted(askedBy));
        }
        return groups.contains(APPROVER)
                ? Optional.empty()
                : Optional.of("Only a member of the group '%s' can approve this.".formatted(APPROVER));
    }

    /**
     * Describes the parts of a plan that the approval does not cover.
     *
     * @param backendToo whether the plan powers the backend nodes off
     * @param findings the obstacles that {@link FindingAcceptance} has found
     * @return a sentence; empty if the approval covers the plan
     */
    Optional<String> whyNotCovered(boolean backendToo, List<Finding> findings) {
        if (backendToo && !backend) {
            return Optional.of("The plan also powers off the backend nodes, which was not approved in advance.");
        }
        List<Finding> grave = findings.stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .toList();
        if (grave.isEmpty()) {
            return Optional.empty();
        }
        String named = Finding.sentences(grave, NAMED);
        return Optional.of(grave.size() > NAMED ? "%s And %d more.".formatted(named, grave.size() - NAMED) : named);
    }
}
