package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.support.StoreFixture;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SubjectUpdatesTest extends StoreFixture {

    @Test
    void aSubjectIsSuspendedAndDeleted() {
        SubjectRows rows = new SubjectRows(jdbc);
        DirectorySubject subject = new DirectorySubject(
                "ldap", "id", "olga", "Olga", "mail", false, Set.of("a"), Set.of("b"), at(1), at(2), true);
        rows.insert(subject);
        rows.insertRequest(subject);
        assertThat(rows.findAll()).containsExactly(subject);

        rows.suspend("ldap", "id");
        rows.settleDoubt("olga");
        assertThat(rows.findByUser("olga"))
                .extracting(DirectorySubject::confirmedAt, DirectorySubject::isInDoubt)
                .containsExactly(tuple(null, false));

        rows.delete(subject);
        rows.deleteRequest("ldap", "id");
        assertThat(rows.findAll()).isEmpty();
        assertThat(rows.findJoinRequests()).isEmpty();
    }
}
