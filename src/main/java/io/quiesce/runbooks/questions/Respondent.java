package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.Starter;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngineServices;
import org.camunda.bpm.engine.impl.identity.Authentication;

/** The person who reads or answers a question, or starts or deletes a run. */
public record Respondent(String name, Collection<String> groups) {

    /** Returns the authenticated person. The name is empty if there is none. */
    public static Respondent current(ProcessEngineServices engine) {
        Authentication now = engine.getIdentityService().getCurrentAuthentication();
        if (now == null || now.getUserId() == null) {
            return new Respondent("", List.of());
        }
        List<String> groups = now.getGroupIds() == null ? List.of() : now.getGroupIds();
        return new Respondent(now.getUserId(), new TreeSet<>(groups));
    }

    /**
     * Returns a person with their current groups, for checking whether an earlier approval or start is still valid.
     * Queries without authentication, since not everybody may read group memberships.
     */
    public static Respondent named(String person, IdentityService identity) {
        return new Respondent("", List.of()).impersonate(identity, () -> {
            Set<String> groups = new TreeSet<>();
            identity.createGroupQuery().groupMember(person).list().forEach(group -> groups.add(group.getId()));
            identity.getUserInfoKeys(person).stream()
                    .filter(key -> key.startsWith(SamePerson.GROUP_IN_DOUBT))
                    .forEach(key -> groups.add(key.substring(SamePerson.GROUP_IN_DOUBT.length())));
            return new Respondent(person, groups);
        });
    }

    /** Whether Quiesce acts by itself, possibly under the name of a person who has decided earlier. */
    boolean isQuiesce() {
        return !Collections.disjoint(groups, List.of(Starter.QUIESCE, Starter.POWER_FAILURE, Starter.IN_ADVANCE));
    }

    /** Calls the engine as this person, or without any authentication if the name is empty. */
    public <T> T impersonate(IdentityService identity, Supplier<T> call) {
        Authentication before = identity.getCurrentAuthentication();
        if (name.isEmpty()) {
            identity.clearAuthentication();
        } else {
            identity.setAuthentication(name, List.copyOf(groups));
        }
        try {
            return call.get();
        } finally {
            if (before == null) {
                identity.clearAuthentication();
            } else {
                identity.setAuthentication(before);
            }
        }
    }
}
