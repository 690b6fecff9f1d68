package io.quiesce.core.database;

import static io.quiesce.record.transcript.TestRows.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class LabDatabaseTest {

    private final DataSource database = empty();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final LabDatabase labDatabase = new LabDatabase(database);

    DataSource empty() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa");
    }

    /** Creates Camunda's tables with only the relevant columns. */
    @BeforeEach
    void tablesOfTheEngine() {
        jdbc.sql("create table act_id_user (id_ varchar(64))").update();
        jdbc.sql("create table act_hi_procinst (id_ varchar(64))").update();
        jdbc.sql("create table act_ge_property (name_ varchar(64), value_ varchar(300))")
                .update();
    }

    @Test
    void aNewDatabaseIsAcceptedAndLeftUnchanged() {
        labDatabase.require();

        String ownTables = "select count(*) from information_schema.tables where lower(table_name) = 'lab_database'";
        assertThat(number(jdbc, ownTables)).isZero();
    }

    @Test
    void aRefusalNamesTheDatabaseWithoutItsLogin() {
        aRunOf("olga");

        assertThatThrownBy(labDatabase::require)
                .isInstanceOf(NotALabDatabaseException.class)
                .hasMessageContaining("jdbc:")
                .hasMessageNotContaining("USER")
                .hasMessageNotContaining("user=");
    }

    @Test
    void theLoginsOfALabCountOnlyIfItsAdministratorIsAmongThem() {
        aRunOf("admin");
        jdbc.sql("insert into act_ge_property values ('quiesce.lab.logins', 'operator,sysadmin,editor')")
                .update();

        assertThatThrownBy(labDatabase::require).isInstanceOf(NotALabDatabaseException.class);
    }

    @Test
    void theLastStartDecidesWhetherTheDatabaseIsALabs() {
        Flyway.configure()
                .dataSource(database)
                .locations("db/migration")
                .target("14")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load()
                .migrate();
        aRunOf("operator");

        labDatabase.recordOwner(true);
        labDatabase.recordOwner(true);
        assertThatCode(labDatabase::require).doesNotThrowAnyException();

        labDatabase.recordOwner(false);
        assertThatThrownBy(labDatabase::require).isInstanceOf(NotALabDatabaseException.class);
    }

    private void aRunOf(String person) {
        jdbc.sql("insert into act_id_user values (?)").param(person).update();
        jdbc.sql("insert into act_hi_procinst values ('run')").update();
    }
}
