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
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the identities from LDAP and OpenID Connect, and their requests to be linked to an account. Thread-safe. */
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
        return select("where user_id = ? order by source", user);
    }

    /** Returns the account's subjects and locks their rows, so that concurrent updates wait, on any engine. */
    List<Subject> lock(String user) {
        return select("where user_id = ? order by source for update", user);
    }

    void insert(Subject subject) {
        write(
                """
                insert into directory_subject (login_name, mail, mail_verified, group_ids, granted_by, password_changed_at,
                    confirmed_at, in_doubt, user_id, source, subject)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
                subject);
    }

    void update(Subject subject) {
        write(
                """
                update directory_subject set login_name = ?, mail = ?, mail_verified = ?, group_ids = ?, granted_by = ?,
                    password_changed_at = ?, confirmed_at = ?, in_doubt = ?
                where user_id = ? and source = ? and subject = ?""",
                subject);
    }

    void suspend(String source, String id) {
        jdbc.sql("update directory_subject set confirmed_at = null where source = ? and subject = ?")
                .params(source, id)
                .update();
    }

    void settleDoubt(String user) {
        jdbc.sql("update directory_subject set in_doubt = false where user_id = ?")
                .param(user)
                .update();
    }

    void delete(String user) {
        jdbc.sql("delete from directory_subject where user_id = ?").param(user).update();
        jdbc.sql("delete from join_request where user_id = ?").param(user).update();
    }

    void delete(Subject subject) {
        jdbc.sql("delete from directory_subject where source = ? and subject = ?")
                .params(subject.source(), subject.id())
                .update();
    }

    /** Returns the subjects that wait for an administrator to join them to their user. */
    List<Subject> requests() {
        return jdbc.sql(
                        "select source, subject, user_id, login_name, mail from join_request order by user_id, source, subject")
                .query((row, index) -> Subject.unasked(
                        row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5)))
                .list();
    }

    void insertRequest(Subject subject) {
        jdbc.sql("insert into join_request (source, subject, user_id, login_name, mail) values (?, ?, ?, ?, ?)")
                .params(subject.source(), subject.id(), subject.user(), subject.name(), subject.mail())
                .update();
    }

    void deleteRequest(String source, String id) {
        jdbc.sql("delete from join_request where source = ? and subject = ?")
                .params(source, id)
                .update();
    }

    private void write(String sql, Subject subject) {
        Set<String> origins = subject.grantedBy();
        jdbc.sql(sql)
                .params(subject.name(), subject.mail(), subject.isMailVerified(), joined(subject.groups()))
                .param(origins == null ? null : joined(origins))
                .param(time(subject.passwordChangedAt()))
                .param(time(subject.confirmedAt()))
                .params(subject.isInDoubt(), subject.user(), subject.source(), subject.id())
                .update();
    }

    private List<Subject> select(String rest, Object... values) {
        return jdbc.sql(SELECT + rest).params(values).query(SubjectRows::read).list();
    }

    private static Subject read(ResultSet row, int number) throws SQLException {
        String origins = row.getString("granted_by");
        return new Subject(
                row.getString("source"),
                row.getString("subject"),
                row.getString("user_id"),
                row.getString("login_name"),
                row.getString("mail"),
                row.getBoolean("mail_verified"),
                words(row.getString("group_ids")),
                origins == null ? null : words(origins),
                instant(row, "password_changed_at"),
                instant(row, "confirmed_at"),
                row.getBoolean("in_doubt"));
    }

    private static String joined(Set<String> words) {
        return String.join(" ", new TreeSet<>(words));
    }

    private static Set<String> words(String joined) {
        return joined.isEmpty() ? Set.of() : Set.of(joined.split(" "));
    }

    private static @Nullable OffsetDateTime time(@Nullable Instant moment) {
        return moment == null ? null : moment.atOffset(ZoneOffset.UTC);
    }

    private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
