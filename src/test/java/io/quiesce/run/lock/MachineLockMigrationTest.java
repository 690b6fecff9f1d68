package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class MachineLockMigrationTest {

    @Test
    void runsInFlightKeepTheirMachinesEvenIfTwoShareOne() {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        Flyway.configure().dataSource(database).target("29").load().migrate();
        JdbcClient jdbc = JdbcClient.create(database);
        jdbc.sql("""
                        insert into lease (cluster, root_id, runbook, person, reason, settings, taken_at, state) values
                            ('a', 'run 1', 'r', 'p', '', '{}', current_timestamp, 'held'),
                            ('b', 'run 2', 'r', 'p', '', '{}', current_timestamp, 'held')""").update();
        jdbc.sql("""
                        insert into machine (root_id, cluster, node, machine_id, own_name) values
                            ('run 1', 'a', 'n1', 'id-1', 'db-1'), ('run 2', 'b', 'n1', 'id-1', 'db-1'),
                            ('run 2', 'b', 'n2', '', 'vx-2'), ('ended', 'c', 'n1', 'id-3', 'db-3')""").update();

        Flyway.configure().dataSource(database).load().migrate();

        assertThat(jdbc.sql("select host_name || ' ' || root_id from machine_lock")
                        .query(String.class)
                        .list())
                .containsExactly("db-1 run 1");
    }
}
