package io.quiesce.access.directory;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table of subjects. Thread-safe. */
@Component
final class SubjectRows {

    private static final String SELECT = "select * from directory_subject ";

    private final JdbcClient jdbc;

    SubjectRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Subject> all() {
        return select("");
    }

    Optional<Subject> find(String source, String id) {
        return select("where source = ? and subject = ?", source, id).stream().findFirst();
    }

    List<Subject> ofUser(String user) {
        return select("where user_id = ?", user);
    }

    /** Makes changes of one account wait for each other, also on several engines. */
    List<Subject> lock(String user) {
        return select("where user_id = ? order by source for update", user);
    }

    void insert(Subject subject) {
        write(
                """
                insert into directory_subject (login_name, mail, group_ids, confirmed_at, user_id, source, subject)
                values (?, ?, ?, ?, ?, ?, ?)""",
                subject);
    }

    void update(Subject subject) {
        write(
                """
                update directory_subject set login_name = ?, mail = ?, group_ids = ?, confirmed_at = ?
                where user_id = ? and source = ? and subject = ?""",
                subject);
    }

    void suspend(String source, String id) {
        jdbc.sql("update directory_subject set confirmed_at = null where source = ? and subject = ?")
                .params(source, id)
                .update();
    }

    void delete(String user) {
        jdbc.sql("delete from directory_subject where user_id = ?").param(user).update();
    }

    private void write(String sql, Subject subject) {
        Instant confirmed = subject.confirmedAt();
        jdbc.sql(sql)
                .params(subject.name(), subject.mail(), String.join(" ", new TreeSet<>(subject.groups())))
                .param(confirmed == null ? null : confirmed.atOffset(ZoneOffset.UTC))
                .params(subject.user(), subject.source(), subject.id())
                .update();
    }

    private List<Subject> select(String rest, Object... values) {
        return jdbc.sql(SELECT + rest).params(values).query(SubjectRows::read).list();
    }

    private static Subject read(ResultSet row, int number) throws SQLException {
        String groups = row.getString("group_ids");
        OffsetDateTime confirmed = row.getObject("confirmed_at", OffsetDateTime.class);
        return new Subject(
                row.getString("source"),
                row.getString("subject"),
                row.getString("user_id"),
                row.getString("login_name"),
                row.getString("mail"),
                groups.isEmpty() ? Set.of() : Set.of(groups.split(" ")),
                confirmed == null ? null : confirmed.toInstant());
    }
}
