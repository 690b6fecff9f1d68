package io.quiesce.record.audit;

import java.util.Locale;

/** A group of {@link AuditKind kinds} of events. */
public enum AuditCategory {
    DECISIONS("Decisions"),
    CHANGES("Changes on hosts"),
    RUNS("Runs"),
    LOGINS("Logins"),
    DEPLOYMENTS("Deployments"),
    RIGHTS("Rights"),
    REFUSALS("Refusals"),
    LOG("Log");

    private final String label;

    AuditCategory(String label) {
        this.label = label;
    }

    /** The name in the database and in the JSON line. */
    public String value() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return label;
    }
}
