package io.quiesce.access.directory;

import io.quiesce.access.directory.NotAdmittedException.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A user's identity in one source: LDAP or an OpenID Connect issuer. An account has at most one per source. Pure.
 *
 * @param groups empty if the person is gone
 * @param grantedBy see {@link Memberships#origins}; null until the source has been asked
 * @param passwordChangedAt null until the source has been asked
 * @param confirmedAt null if the source has stopped confirming the person
 * @param isInDoubt whether it was joined to another subject by name alone
 */
record DirectorySubject(
        String source,
        String id,
        String user,
        String name,
        String mail,
        boolean isMailVerified,
        Set<String> groups,
        @Nullable Set<String> grantedBy,
        @Nullable Instant passwordChangedAt,
        @Nullable Instant confirmedAt,
        boolean isInDoubt) {

    /** The login that {@code --quiesce.reset-admin} restores must stay local. */
    private static final String RESERVED = "admin";

    /** Returns a subject about which its source has not been asked yet. */
    static DirectorySubject unasked(String source, String id, String user, String name, String mail) {
        return new DirectorySubject(source, id, user, name, mail, false, Set.of(), Set.of(), null, null, false);
    }

    boolean isOf(String otherSource, String otherId) {
        return source.equals(otherSource) && id.equals(otherId);
    }

    boolean isConfirmedAfter(Instant limit) {
        return confirmedAt != null && confirmedAt.isAfter(limit);
    }

    boolean hasVerified(String address) {
        return isMailVerified && !mail.isEmpty() && mail.equalsIgnoreCase(address);
    }

    Set<String> uncertainGroups(DirectoryPerson person) {
        return person.memberships().uncertain(groups, grantedBy);
    }

    /** Only a later time counts, since a replica of the directory may lag behind. */
    boolean hasNewPassword(DirectoryPerson person) {
        return passwordChangedAt != null
                && person.standing().passwordChangedAt().isAfter(passwordChangedAt);
    }

    /**
     * Returns a copy with the source's latest response. If the source cannot tell about a group, that group is kept,
     * but the confirmation time is not renewed.
     */
    DirectorySubject updatedFrom(DirectoryPerson person, Instant now) {
        Set<String> uncertain = uncertainGroups(person);
        Set<String> all = new HashSet<>(person.groups());
        all.addAll(uncertain);
        Instant confirmed = uncertain.isEmpty() ? now : confirmedAt;
        return new DirectorySubject(
                source,
                id,
                user,
                DirectoryPerson.idOf(person.name()).orElse(""),
                person.mail(),
                person.isMailVerified(),
                all,
                person.memberships().origins(groups, grantedBy),
                passwordChangedAt == null || hasNewPassword(person)
                        ? person.standing().passwordChangedAt()
                        : passwordChangedAt,
                all.isEmpty() || person.standing().isLocked() ? null : confirmed,
                isInDoubt);
    }

    /**
     * Decides which user a person is. A known subject keeps its user. A new one joins the account that another source
     * has under the same name, if both sources vouch for the same address. Otherwise it needs a free name.
     *
     * @param users the ids of all users, local or not
     */
    static String userFor(DirectoryPerson person, List<DirectorySubject> known, Collection<String> users)
            throws NotAdmittedException {
        for (DirectorySubject subject : known) {
            if (subject.isOf(person.source(), person.subject())) {
                return subject.user();
            }
        }
        String name = DirectoryPerson.idOf(person.name())
                .orElseThrow(() -> new NotAdmittedException(Reason.BAD_NAME, person.name()));
        Optional<DirectorySubject> namesake = namesake(person, known);
        if (namesake.isPresent()) {
            if (person.isMailVerified() && namesake.get().hasVerified(person.mail())) {
                return namesake.get().user();
            }
            throw new NotAdmittedException(Reason.NOT_JOINED, name);
        }
        if (known.stream().anyMatch(subject -> subject.user().equals(name))) {
            throw new NotAdmittedException(Reason.NAME_TAKEN, name);
        }
        if (name.equals(RESERVED) || users.stream().anyMatch(name::equalsIgnoreCase)) {
            throw new NotAdmittedException(Reason.LOCAL_ACCOUNT, name);
        }
        return name;
    }

    /** Returns the subject of the same name whose account has no subject of this person's source yet. */
    static Optional<DirectorySubject> namesake(DirectoryPerson person, List<DirectorySubject> known) {
        Optional<String> name = DirectoryPerson.idOf(person.name());
        return known.stream()
                .filter(subject -> name.equals(Optional.of(subject.name)) && !subject.groups.isEmpty())
                .filter(subject -> known.stream()
                        .noneMatch(other -> other.user.equals(subject.user) && other.source.equals(person.source())))
                .findFirst();
    }
}
