package io.quiesce.access.directory;

import io.quiesce.access.directory.NotAdmitted.Reason;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One source's entry for a directory account. An account has at most one for each source.
 *
 * @param groups empty if the person is gone
 * @param confirmedAt null if the source has stopped confirming the person
 */
record Subject(
        String source,
        String id,
        String user,
        String name,
        String mail,
        Set<String> groups,
        @Nullable Instant confirmedAt) {

    /** The login that {@code --quiesce.reset-admin} restores must stay local. */
    private static final String RESERVED = "admin";

    boolean isOf(String otherSource, String otherId) {
        return source.equals(otherSource) && id.equals(otherId);
    }

    boolean isConfirmedAfter(Instant limit) {
        return confirmedAt != null && confirmedAt.isAfter(limit);
    }

    /**
     * Decides which user a person is. A known subject keeps its user. A new one joins the account that another source
     * has under the same name, unless that seems to be somebody else. Otherwise it needs a free name.
     *
     * @param users the ids of all users, local or not
     */
    static String userFor(DirectoryPerson person, List<Subject> known, Collection<String> users) throws NotAdmitted {
        for (Subject subject : known) {
            if (subject.isOf(person.source(), person.subject())) {
                return subject.user();
            }
        }
        String name =
                DirectoryPerson.idOf(person.name()).orElseThrow(() -> new NotAdmitted(Reason.BAD_NAME, person.name()));
        for (Subject subject : known) {
            if (subject.name().equals(name) && subject.mayBe(person, known)) {
                return subject.user();
            }
        }
        if (known.stream().anyMatch(subject -> subject.user().equals(name))) {
            throw new NotAdmitted(Reason.NAME_TAKEN, name);
        }
        if (name.equals(RESERVED) || users.stream().anyMatch(name::equalsIgnoreCase)) {
            throw new NotAdmitted(Reason.LOCAL_ACCOUNT, name);
        }
        return name;
    }

    private boolean mayBe(DirectoryPerson person, List<Subject> known) {
        return !groups.isEmpty()
                && (mail.isEmpty() || person.mail().isEmpty() || mail.equalsIgnoreCase(person.mail()))
                && known.stream()
                        .noneMatch(other ->
                                other.user().equals(user) && other.source().equals(person.source()));
    }
}
