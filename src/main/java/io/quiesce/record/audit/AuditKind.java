package io.quiesce.record.audit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What an event is about. SIEM rules depend on these names, so they never change. */
public enum AuditKind {
    PLAN_APPROVED(AuditCategory.DECISIONS, "Approval"),
    DECISION(AuditCategory.DECISIONS, "Decision"),
    FORCE_REQUESTED(AuditCategory.DECISIONS, "Force request"),
    FORCED(AuditCategory.DECISIONS, "Force"),
    FORCE_REFUSED(AuditCategory.DECISIONS, "Force refused"),
    APPROVAL_IN_ADVANCE(AuditCategory.DECISIONS, "Approval in advance"),
    RUN_ABORTED(AuditCategory.DECISIONS, "Abort"),
    LOCK_RELEASED(AuditCategory.DECISIONS, "Lock released"),
    HOLD_SET(AuditCategory.DECISIONS, "Hold"),
    HOLD_LIFTED(AuditCategory.DECISIONS, "Hold lifted"),
    HOST_CHANGED(AuditCategory.CHANGES, "Change"),
    RUN_STARTED(AuditCategory.RUNS, "Start"),
    HOST_POLLED(AuditCategory.RUNS, "Poll"),
    STEP_RESULT(AuditCategory.RUNS, "Result"),
    STEP_EVIDENCE(AuditCategory.RUNS, "Evidence"),
    RUN_ENDED(AuditCategory.RUNS, "End"),
    RUN_DELETED(AuditCategory.RUNS, "Run deleted"),
    RUN_REMOVED(AuditCategory.RUNS, "Run removed"),
    HISTORY_DELETED(AuditCategory.RUNS, "History deleted"),
    TASK_REASSIGNED(AuditCategory.RUNS, "Task reassigned"),
    ENGINE_OPERATION(AuditCategory.RUNS, "Engine operation"),
    LOGIN(AuditCategory.LOGINS, "Login"),
    LOGIN_FAILED(AuditCategory.LOGINS, "Failed login"),
    LOGOUT(AuditCategory.LOGINS, "Logout"),
    DEPLOYED(AuditCategory.DEPLOYMENTS, "Deployment"),
    DEPLOYMENT_DELETED(AuditCategory.DEPLOYMENTS, "Deployment deleted"),
    RUNBOOK_RELEASED(AuditCategory.DEPLOYMENTS, "Release"),
    INVENTORY_CHANGED(AuditCategory.DEPLOYMENTS, "Inventory"),
    INVENTORY_REFUSED(AuditCategory.DEPLOYMENTS, "Inventory refused"),
    USER_CHANGED(AuditCategory.RIGHTS, "User"),
    PASSWORD_CHANGED(AuditCategory.RIGHTS, "Password"),
    GROUP_CHANGED(AuditCategory.RIGHTS, "Group"),
    MEMBERSHIP_CHANGED(AuditCategory.RIGHTS, "Membership"),
    AUTHORIZATION_CHANGED(AuditCategory.RIGHTS, "Authorization"),
    ACCESS_WITHDRAWN(AuditCategory.RIGHTS, "Access withdrawn"),
    ACCOUNTS_JOINED(AuditCategory.RIGHTS, "Accounts joined"),
    ACCOUNTS_SEPARATED(AuditCategory.RIGHTS, "Accounts separated"),
    TOKEN_ISSUED(AuditCategory.RIGHTS, "Token"),
    TOKEN_REVOKED(AuditCategory.RIGHTS, "Token revoked"),
    APPROVAL_RULES_CHANGED(AuditCategory.RIGHTS, "Approval rules"),
    REFUSED(AuditCategory.REFUSALS, "Refusal"),
    SERVER_STARTED(AuditCategory.LOG, "Server start"),
    LOG_EXPORTED(AuditCategory.LOG, "Export"),
    BUNDLE_DOWNLOADED(AuditCategory.LOG, "Support bundle"),
    SEAL_KEY_ADDED(AuditCategory.LOG, "Signing key"),
    SEAL_BROKEN(AuditCategory.LOG, "Seal broken");

    private final AuditCategory category;
    private final String label;

    AuditKind(AuditCategory category, String label) {
        this.category = category;
        this.label = label;
    }

    /** The name in the database and in the JSON line, such as {@code login-failed}. */
    public String value() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public AuditCategory category() {
        return category;
    }

    public String label() {
        return label;
    }

    public static Optional<AuditKind> named(String value) {
        return Stream.of(values()).filter(kind -> kind.value().equals(value)).findFirst();
    }
}
