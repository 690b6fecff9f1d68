package io.quiesce.powerfailure;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.Group;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.springframework.stereotype.Component;

/** Carries out a person's earlier decision under that person's name and current rights. */
@Component
final class OnBehalf {

    private static final String OPERATOR = "operator";

    private final IdentityService identity;

    OnBehalf(IdentityService identity) {
        this.identity = identity;
    }

    <T> T of(String person, Supplier<T> act) {
        List<String> groups = groups(person);
        return as(() -> identity.setAuthentication(person, groups), act);
    }

    /** Acts with operator rights under the login that reported a power failure, which may be a power supply's. */
    <T> T ofOperator(String person, Supplier<T> act) {
        return as(() -> identity.setAuthentication(person, List.of(OPERATOR)), act);
    }

    void ofOperator(String person, Runnable act) {
        ofOperator(person, () -> {
            act.run();
            return person;
        });
    }

    private <T> T as(Runnable login, Supplier<T> act) {
        Authentication before = identity.getCurrentAuthentication();
        login.run();
        try {
            return act.get();
        } finally {
            if (before == null) {
                identity.clearAuthentication();
            } else {
                identity.setAuthentication(before.getUserId(), before.getGroupIds(), before.getTenantIds());
            }
        }
    }

    /** Returns a refusal if the person who approved in advance is no longer an approver; otherwise empty. */
    Optional<String> lacks(Approval approval) {
        String person = String.valueOf(approval.approvedBy());
        return groups(person).contains(Approval.APPROVER)
                ? Optional.empty()
                : Optional.of("%s, who approved it in advance, is no approver any more.".formatted(person));
    }

    /** Queries without authentication, because the visitor of a page may not read other people's groups. */
    private List<String> groups(String person) {
        return as(identity::clearAuthentication, () -> identity.createGroupQuery().groupMember(person).list().stream()
                .map(Group::getId)
                .toList());
    }
}
