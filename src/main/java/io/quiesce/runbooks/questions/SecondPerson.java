package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import java.util.Collection;
import java.util.Optional;

/**
 * Requires that <i>Confirm force</i> is answered by an approver who did not ask for the force. The requester may only
 * withdraw the request, which forces nothing. The same rule applies to approving a plan that loses data.
 *
 * @param task the name of the task
 * @param requester who asked for the force; for a plan, who started the run; empty if there is nobody
 */
record SecondPerson(String task, Optional<String> requester, SamePerson same) {

    static final String CONFIRM = "confirm";

    /** The answer that forces nothing. */
    static final String REFUSE = "refuse";

    private static final String APPROVER = "approver";

    boolean isWhoAsked(String person) {
        return requester.filter(asked -> same.isSame(asked, person)).isPresent();
    }

    /** Returns why this person's answer is refused, as a sentence; empty if the answer counts. */
    Optional<String> refusal(String choice, String person, Collection<String> groups) {
        if (requester.isEmpty()) {
            return Optional.of(
                    "Nobody has asked for force in this run, so there is nothing to confirm at '%s'.".formatted(task));
        }
        if (ServiceAccounts.isServiceAccount(groups)) {
            return Optional.of(ServiceAccounts.NO_PERSON);
        }
        if (isWhoAsked(person)) {
            return choice.equals(REFUSE)
                    ? Optional.empty()
                    : Optional.of("The task '%s' needs someone other than %s, who asked for it."
                            .formatted(task, requester.get()));
        }
        if (!groups.contains(APPROVER)) {
            return Optional.of("The task '%s' needs a member of the group '%s'; %s is in %s."
                    .formatted(task, APPROVER, person, groups.isEmpty() ? "no group" : String.join(", ", groups)));
        }
        return Optional.empty();
    }
}
