package io.quiesce.access.directory;

import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the identities from LDAP and OpenID Connect, and their requests to be linked to an account. Thread-safe. */
@Component
final class SubjectRows {

    private static final String SELECT = """
            select source, subject as id, user_id as "user", login_name as name, mail, mail_verified as
                is_mail_verified, group_ids as "groups", granted_by, password_changed_at, confirmed_at, in_doubt as
                is_in_doubt from directory_subject\s""";

    private static final RowMapper<DirectorySubject> MAPPER = RecordMapper.of(
            DirectorySubject.class, Map.of("groups", SubjectRows::words, "granted_by", SubjectRows::words));

    private final SqlClient database;

    SubjectRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    List<DirectorySubject> findAll() {
        return select("");
    }

    Optional<DirectorySubject> find(String source, String id) {
        return select("where source = ? and subject = ?", source, id).stream().findFirst();
    }

    List<DirectorySubject> findByUser(String user) {
        return select("where user_id = ? order by source", user);
    }

    /** Returns the account's subjects and locks their rows, so that concurrent updates wait, on any engine. */
    List<DirectorySubject> lock(String user) {
        return select("where user_id = ? order by source for update", user);
    }

    void insert(DirectorySubject subject) {
        write("""
                insert into directory_subject (login_name, mail, mail_verified, group_ids, granted_by, password_changed_at,
                    confirmed_at, in_doubt, user_id, source, subject)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""", subject);
    }

    void update(DirectorySubject subject) {
        write("""
                update directory_subject set login_name = ?, mail = ?, mail_verified = ?, group_ids = ?, granted_by = ?,
                    password_changed_at = ?, confirmed_at = ?, in_doubt = ?
                where user_id = ? and source = ? and subject = ?""", subject);
    }

    void suspend(String source, String id) {
        String sql = "update directory_subject set confirmed_at = null where source = ? and subject = ?";
        database.update(sql, source, id);
    }

    void settleDoubt(String user) {
        database.update("update directory_subject set in_doubt = false where user_id = ?", user);
    }

    void delete(String user) {
        database.update("delete from directory_subject where user_id = ?", user);
        database.update("delete from join_request where user_id = ?", user);
    }

    void delete(DirectorySubject subject) {
        String sql = "delete from directory_subject where source = ? and subject = ?";
        database.update(sql, subject.source(), subject.id());
    }

    /** Returns the subjects that wait for an administrator to join them to their user. */
    List<DirectorySubject> findJoinRequests() {
        String sql =
                "select source, subject, user_id, login_name, mail from join_request order by user_id, source, subject";
        return database.sql(sql)
                .list((row, index) -> DirectorySubject.unasked(
                        row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getString(5)));
    }

    void insertRequest(DirectorySubject subject) {
        String sql = "insert into join_request (source, subject, user_id, login_name, mail) values (?, ?, ?, ?, ?)";
        database.update(sql, subject.source(), subject.id(), subject.user(), subject.name(), subject.mail());
    }

    void deleteRequest(String source, String id) {
        database.update("delete from join_request where source = ? and subject = ?", source, id);
    }

    private void write(String sql, DirectorySubject subject) {
        Set<String> origins = subject.grantedBy();
        database.update(
                sql,
                subject.name(),
                subject.mail(),
                subject.isMailVerified(),
                joined(subject.groups()),
                origins == null ? null : joined(origins),
                subject.passwordChangedAt(),
                subject.confirmedAt(),
                subject.isInDoubt(),
                subject.user(),
                subject.source(),
                subject.id());
    }

    private List<DirectorySubject> select(String rest, Object... values) {
        return database.sql(SELECT + rest, values).list(MAPPER);
    }

    private static String joined(Set<String> words) {
        return String.join(" ", new TreeSet<>(words));
    }

    private static Set<String> words(String joined) {
        return joined.isEmpty() ? Set.of() : Set.of(joined.split(" "));
    }
}
