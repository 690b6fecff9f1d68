package io.quiesce.web.visitor;

import io.quiesce.core.basics.Administrators;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.impl.identity.Authentication;

/**
 * The person behind a request.
 *
 * @param person the login; empty if nobody is logged in
 * @param groups the ids of the person's groups
 */
public record Visitor(String person, Set<String> groups) {

    public Visitor {
        groups = Set.copyOf(groups);
    }

    /** Returns the engine's currently authenticated user. */
    public static Visitor of(IdentityService identity) {
        Authentication now = identity.getCurrentAuthentication();
        return now == null || now.getUserId() == null
                ? new Visitor("", Set.of())
                : new Visitor(now.getUserId(), Set.copyOf(Objects.requireNonNullElse(now.getGroupIds(), List.of())));
    }

    public boolean isAdministrator() {
        return Administrators.isAdministrator(groups);
    }

    public boolean mayView() {
        return has(Privilege.SEE_RUNS);
    }

    /** An editor's list has only their own plan-only runs. */
    public boolean mayListRuns() {
        return mayView() || has(Privilege.PLAN_AS_EDITOR);
    }

    public boolean mayStart() {
        return has(Privilege.START);
    }

    public boolean mayCheck() {
        return has(Privilege.CHECK);
    }

    public boolean has(Privilege privilege) {
        return groups.stream().anyMatch(privilege::isGrantedTo);
    }

    /** Refuses a service account. */
    public void requirePerson() {
        if (ServiceAccounts.isServiceAccount(groups)) {
            throw RequestRefused.notAllowed(ServiceAccounts.NO_PERSON);
        }
    }

    public void require(Privilege privilege) {
        if (!has(privilege)) {
            throw RequestRefused.notAllowed(privilege.refusal());
        }
    }

    /**
     * Runs {@code action} without authentication, so that the engine checks no permissions. Our own code must have
     * checked the person's right before.
     */
    public static <T> T bypassingRights(IdentityService identity, Supplier<T> action) {
        Authentication before = identity.getCurrentAuthentication();
        if (before == null) {
            return action.get();
        }
        identity.clearAuthentication();
        try {
            return action.get();
        } finally {
            identity.setAuthentication(before.getUserId(), before.getGroupIds(), before.getTenantIds());
        }
    }
}
