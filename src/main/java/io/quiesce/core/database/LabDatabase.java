package io.quiesce.core.database;

import io.quiesce.core.database.DatabaseOrigin.Owner;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Keeps the lab out of the database of a real installation. The lab starts whenever no inventory is configured, which
 * can happen by mistake. It would create logins with a known password and take over the runs.
 */
@Component
public final class LabDatabase {

    private static final String TABLES =
            "select lower(table_name) from information_schema.tables where table_schema = current_schema";

    /** The property in which a lab keeps the names of the logins that it made. */
    private static final String LAB_MADE_ADMIN = """
            select exists (
                select 1 from act_ge_property
                where name_ = 'quiesce.lab.logins' and concat(',', value_, ',') like '%,admin,%')""";

    private final JdbcClient jdbc;
    private final JdbcTemplate connections;

    public LabDatabase(DataSource pool) {
        this.jdbc = JdbcClient.create(pool);
        this.connections = new JdbcTemplate(pool);
    }

    /**
     * Checks the database before the migrations run, and changes nothing.
     *
     * @throws NotALabDatabaseException if the database is not known to be a lab's
     */
    public void require() {
        if (!readOrigin().isOfLab()) {
            throw new NotALabDatabaseException(address());
        }
    }

    /** Records whether the database belongs to a lab. Call it after the migrations. */
    public void recordOwner(boolean lab) {
        jdbc.sql("delete from lab_database where lab <> ?").param(lab).update();
        String sql = """
                insert into lab_database (lab)
                select cast(? as boolean) where not exists (select 1 from lab_database)""";
        jdbc.sql(sql).param(lab).update();
    }

    private DatabaseOrigin readOrigin() {
        Set<String> tables = jdbc.sql(TABLES).query(String.class).set();
        return new DatabaseOrigin(
                tables.contains("lab_database") ? owner() : Owner.UNKNOWN,
                tables.contains("act_id_user") && isTrue("select exists (select 1 from act_id_user)"),
                tables.contains("act_hi_procinst") && isTrue("select exists (select 1 from act_hi_procinst)"),
                tables.contains("act_ge_property") && isTrue(LAB_MADE_ADMIN),
                address().startsWith("jdbc:h2:"));
    }

    private Owner owner() {
        return jdbc.sql("select lab from lab_database")
                .query(Boolean.class)
                .optional()
                .map(lab -> lab ? Owner.LAB : Owner.REAL_HOSTS)
                .orElse(Owner.UNKNOWN);
    }

    private boolean isTrue(String question) {
        return jdbc.sql(question).query(Boolean.class).single();
    }

    /** Returns the JDBC URL without its options, which may contain a password. */
    private String address() {
        ConnectionCallback<String> url = connection -> connection.getMetaData().getURL();
        return String.valueOf(connections.execute(url)).split("[?;]", 2)[0];
    }
}
