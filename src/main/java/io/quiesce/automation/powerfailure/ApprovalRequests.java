package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.GroupNotifier;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Accepts requests to approve a shutdown in advance, and notifies the approvers. */
@Component
public final class ApprovalRequests {

    private static final Logger log = LoggerFactory.getLogger(ApprovalRequests.class);

    private final Approvals approvals;
    private final GroupNotifier groupNotifier;
    private final TransactionTemplate transaction;
    private final AuditLog audit;
    private final Inventory inventory;
    private final ShutdownRuns shutdowns;

    ApprovalRequests(
            Approvals approvals,
            GroupNotifier groupNotifier,
            TransactionTemplate transaction,
            AuditLog audit,
            Inventory inventory,
            ShutdownRuns shutdowns) {
        this.approvals = approvals;
        this.groupNotifier = groupNotifier;
        this.transaction = transaction;
        this.audit = audit;
        this.inventory = inventory;
        this.shutdowns = shutdowns;
    }

    /** Whether the approvers have an address for notifications. If not, the requester has to tell them. */
    public boolean canNotifyApprovers() {
        return groupNotifier.reaches(Approval.APPROVER);
    }

    /** Stores a request and notifies the approvers. */
    public void ask(
            List<String> clusters,
            boolean backend,
            IfNotReady ifNotReady,
            String reason,
            Instant until,
            String person) {
        LocalDate lastDay = Approval.lastDay(until, TimeFormat.zone());
        transaction.executeWithoutResult(status -> {
            long no = approvals.saveRequest(clusters, backend, ifNotReady, reason, until, person);
            inventory.clusters().stream()
                    .filter(cluster -> !shutdowns.hasShutdown(cluster))
                    .forEach(cluster -> approvals.saveLeftOn(no, cluster));
            groupNotifier.ask(
                    subject(no),
                    Approval.APPROVER,
                    clusters,
                    "Approve an automatic shutdown on power failure?",
                    "Requested by %s. Valid until the end of %s. The backend nodes %s. %s Reason: %s"
                            .formatted(
                                    person,
                                    lastDay,
                                    backend ? "are powered off too" : "stay on",
                                    ifNotReady.sentence(),
                                    reason),
                    "in-advance");
            record(no, person, "Requested");
        });
    }

    /** Returns false if the request has changed since the person read it. */
    public boolean approve(long no, String person) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            boolean isApproved = approvals.approve(no, person);
            if (isApproved) {
                inventory.clusters().forEach(cluster -> approvals.saveTolerated(no, cluster));
            }
            return closeIf(isApproved, no, person, "Approved");
        }));
    }

    /** Returns false if the approval was already withdrawn. */
    public boolean withdraw(long no, String person) {
        return Boolean.TRUE.equals(
                transaction.execute(status -> closeIf(approvals.withdraw(no, person), no, person, "Withdrew")));
    }

    /** Closes the questions of expired requests, so that the approvers' webhook gets an all-clear. */
    @Scheduled(fixedDelay = 60_000)
    void closeExpired() {
        try {
            for (long no : approvals.findLapsed()) {
                transaction.executeWithoutResult(
                        status -> groupNotifier.close(subject(no), "The request has expired."));
            }
        } catch (RuntimeException e) {
            // run.execution already logs a database outage, once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                log.warn("closing expired requests failed and will be retried: {}", e.toString());
            }
        }
    }

    private boolean closeIf(boolean isNews, long no, String person, String verb) {
        if (isNews) {
            groupNotifier.close(subject(no), "%s %s it.".formatted(person, verb.toLowerCase(Locale.ROOT)));
            record(no, person, verb);
        }
        return isNews;
    }

    private void record(long no, String person, String verb) {
        Approval approval = approvals.find(no).orElseThrow();
        for (String cluster : approval.clusters()) {
            audit.record(AuditEvent.of(
                            AuditKind.APPROVAL_IN_ADVANCE, person, verb + " an automatic shutdown on power failure")
                    .withCluster(cluster)
                    .withComment(approval.reason())
                    .with("approval", no)
                    .with("requestedBy", approval.askedBy())
                    .with("until", approval.until())
                    .with("backend", approval.backend())
                    .with("ifNotReady", approval.ifNotReady().word()));
        }
    }

    private static String subject(long no) {
        return "in-advance-" + no;
    }
}
