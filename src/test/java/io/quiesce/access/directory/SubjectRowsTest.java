package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.transcript.TestRows;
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
        Subject jane = new Subject("ldap", "1", "jane", "jane", "j@example.org", Set.of("a", "b"), NOW);
        Subject gone = new Subject("ldap", "1", "jane", "jane.roe", "", Set.of(), null);

        rows.insert(jane);
        assertThat(rows.lock("jane")).containsExactly(jane);
        assertThatThrownBy(() -> rows.insert(new Subject("ldap", "2", "jane", "jane", "", Set.of("a"), NOW)))
                .isInstanceOf(DuplicateKeyException.class);
        rows.update(gone);
        assertThat(rows.find("ldap", "1")).contains(gone);
        rows.delete("jane");
        assertThat(rows.all()).isEmpty();
    }
}
