package io.quiesce.runbooks.release;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who has deployed and released an edit of a runbook. A release takes two people: the editor and an approver. Nobody
 * knows who wrote to a folder or used a service account, so such content takes two approvers. Pure.
 *
 * @param editors the logins that have deployed the content
 * @param editorsInPerson those of them that are people
 */
public record ReleaseState(List<String> editors, List<String> editorsInPerson, List<Signature> signatures) {

    static final String APPROVER = "approver";

    public enum SignatureKind {
        /** The first of two releases; a second approver is still needed. */
        FIRST,
        FINAL,
        /** The content came with this or an earlier version of Quiesce. */
        SHIPPED
    }

    public record Signature(SignatureKind kind, String person, Instant at, String comment) {}

    public ReleaseState {
        editors = List.copyOf(editors);
        editorsInPerson = List.copyOf(editorsInPerson);
        signatures = List.copyOf(signatures);
    }

    /** How many approvers must still release it. */
    public int missing() {
        if (signatures.stream().anyMatch(signature -> signature.kind() != SignatureKind.FIRST)) {
            return 0;
        }
        return people().findAny().isPresent() ? 1 : 2;
    }

    /** Returns why a login in these groups may release nothing; empty if it may. */
    public static Optional<String> refusalByRole(Collection<String> groups) {
        if (ServiceAccounts.isServiceAccount(groups)) {
            return Optional.of(ServiceAccounts.NO_PERSON);
        }
        return groups.contains(APPROVER)
                ? Optional.empty()
                : Optional.of("Only a member of the group '%s' can release a runbook.".formatted(APPROVER));
    }

    /** Returns why this person may not release it; empty if the person may. */
    public Optional<String> refusal(String person, Collection<String> groups, SamePerson same) {
        if (missing() == 0) {
            return Optional.of("This version is already released.");
        }
        if (refusalByRole(groups).isPresent()) {
            return refusalByRole(groups);
        }
        Optional<String> editor =
                editors.stream().filter(login -> same.isSame(login, person)).findFirst();
        if (editor.isPresent()) {
            return editor.map(
                    "The release must come from someone other than %s, who deployed this version."::formatted);
        }
        return other(person, same).isPresent()
                ? Optional.empty()
                : people().findFirst().map("The second release must come from someone other than %s."::formatted);
    }

    /** Returns an editor or earlier releaser who is not this person. */
    Optional<String> other(String person, SamePerson same) {
        return people().filter(login -> !same.isSame(login, person)).findFirst();
    }

    private Stream<String> people() {
        return Stream.concat(editorsInPerson.stream(), signatures.stream().map(Signature::person));
    }
}
