package io.quiesce.access.directory;

import io.quiesce.core.basics.Administrators;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's identities in LDAP and OpenID Connect, and the groups that follow from them. Pure.
 *
 * <p>An account is in doubt if its identities were joined by name alone, so they may be two people. It
 * then has only the groups that all sources grant. If that would remove its administrator rights, only the identity
 * that grants them may use the account instead.
 */
record Account(List<DirectorySubject> subjects) {

    boolean isInDoubt() {
        return present().count() > 1 && subjects.stream().anyMatch(DirectorySubject::isInDoubt);
    }

    /** Whether all sources have verified the same mail address, which proves that the identities are one person. */
    boolean hasOneVerifiedAddress() {
        return subjects.stream()
                .allMatch(subject -> subject.hasVerified(subjects.get(0).mail()));
    }

    /** @param limit a confirmation up to this time is too old */
    Set<String> groups(Instant limit) {
        if (!isInDoubt()) {
            return groupsOf(present().filter(subject -> subject.isConfirmedAfter(limit)));
        }
        return soleOwner()
                .map(DirectorySubject::groups)
                .orElseGet(() -> groupsOf(present()).stream()
                        .filter(group ->
                                present().allMatch(subject -> subject.groups().contains(group)))
                        .collect(Collectors.toSet()));
    }

    /** Returns the groups that keep the person's earlier approvals valid; empty unless the account is in doubt. */
    Set<String> groupsForApprovals() {
        return isInDoubt() ? groupsOf(present()) : Set.of();
    }

    /** Returns the subject that alone may use the account until the doubt is settled. */
    Optional<DirectorySubject> soleOwner() {
        List<DirectorySubject> administrators = present()
                .filter(subject -> Administrators.isAdministrator(subject.groups()))
                .toList();
        boolean shareOne = Administrators.GROUPS.stream()
                .anyMatch(
                        group -> present().allMatch(subject -> subject.groups().contains(group)));
        return isInDoubt() && !shareOne ? administrators.stream().findFirst() : Optional.empty();
    }

    boolean hasLapsed(Instant limit) {
        return !subjects.isEmpty()
                && soleOwner().map(List::of).orElse(subjects).stream()
                        .noneMatch(subject -> subject.isConfirmedAfter(limit));
    }

    private Stream<DirectorySubject> present() {
        return subjects.stream().filter(subject -> !subject.groups().isEmpty());
    }

    private static Set<String> groupsOf(Stream<DirectorySubject> some) {
        return some.flatMap(subject -> subject.groups().stream()).collect(Collectors.toSet());
    }
}
