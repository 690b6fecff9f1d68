package io.quiesce.runs;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.authorization.Groups;
import org.camunda.bpm.engine.impl.identity.Authentication;

/**
 * The person behind a request.
 *
 * @param person the login; empty if nobody is logged in
 * @param groups the ids of the person's groups
 */
record Visitor(String person, Set<String> groups) {

    private static final Set<String> LOOK =
            Set.of("operator", "approver", "auditor", "administrator", Groups.CAMUNDA_ADMIN);
    private static final Set<String> DEPLOY = Set.of("editor", "administrator", Groups.CAMUNDA_ADMIN);
    private static final Set<String> OPERATE = Set.of("operator", "administrator", Groups.CAMUNDA_ADMIN);
    private static final Set<String> ADMINISTER = Set.of("administrator", Groups.CAMUNDA_ADMIN);

    Visitor {
        groups = Set.copyOf(groups);
    }

    /** Returns the engine's currently authenticated user. */
    static Visitor of(IdentityService identity) {
        Authentication now = identity.getCurrentAuthentication();
        return now == null || now.getUserId() == null
                ? new Visitor("", Set.of())
                : new Visitor(now.getUserId(), Set.copyOf(Objects.requireNonNullElse(now.getGroupIds(), List.of())));
    }

    public boolean mayLook() {
        return isOneOf(LOOK);
    }

    boolean mayDeploy() {
        return isOneOf(DEPLOY);
    }

    boolean mayGiveBack() {
        return isOneOf(ADMINISTER);
    }

    boolean mayTestNotices() {
        return isOneOf(ADMINISTER);
    }

    boolean mayAbort() {
        return isOneOf(OPERATE);
    }

    /** Whether the person may answer the questions of runs. */
    public boolean mayAnswer() {
        return mayStart() || groups.contains("approver");
    }

    /** Whether the person may start runbooks. */
    public boolean mayStart() {
        return isOneOf(OPERATE);
    }

    /** Whether the person, or the daemon of a power supply, may say that the power fails. */
    boolean mayReportPowerFailure() {
        return mayStart() || groups.contains("powersupply");
    }

    private boolean isOneOf(Collection<String> allowed) {
        return groups.stream().anyMatch(allowed::contains);
    }

    /**
     * Runs {@code act} without authentication, so that the engine checks no permissions. Our own code must have checked
     * the person's right before.
     */
    static <T> T bypassingRights(IdentityService identity, Supplier<T> act) {
        Authentication before = identity.getCurrentAuthentication();
        if (before == null) {
            return act.get();
        }
        identity.clearAuthentication();
        try {
            return act.get();
        } finally {
            identity.setAuthentication(before.getUserId(), before.getGroupIds(), before.getTenantIds());
        }
    }
}
