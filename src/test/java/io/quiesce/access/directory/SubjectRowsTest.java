package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.record.transcript.TestRows;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;

class SubjectRowsTest {

    private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");

    JdbcClient database() throws IOException {
        return JdbcClient.create(TestRows.migratedDatabase());
    }

    @Test
    void keepsOneSubjectForEachUserAndSource() throws IOException {
        SubjectRows rows = new SubjectRows(database());
        DirectorySubject jane = new DirectorySubject(
                "ldap", "1", "jane", "jane", "j@example.org", true, Set.of("a", "b"), Set.of("0f"), NOW, NOW, true);
        DirectorySubject gone =
                new DirectorySubject("ldap", "1", "jane", "jane.roe", "", false, Set.of(), null, null, null, false);

        rows.insert(jane);
        assertThat(rows.lock("jane")).containsExactly(jane);
        assertThatThrownBy(() -> rows.insert(DirectorySubject.unasked("ldap", "2", "jane", "jane", "")))
                .isInstanceOf(DuplicateKeyException.class);
        rows.update(gone);
        assertThat(rows.find("ldap", "1")).contains(gone);
        DirectorySubject request = DirectorySubject.unasked("oidc", "7", "jane", "jane", "");
        rows.insertRequest(request);
        assertThat(rows.findJoinRequests()).containsExactly(request);

        rows.delete("jane");
        assertThat(rows.findJoinRequests()).isEmpty();
        assertThat(rows.findAll()).isEmpty();
    }
}
