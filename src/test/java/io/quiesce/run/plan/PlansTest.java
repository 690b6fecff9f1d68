package io.quiesce.run.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.PlansInMemory;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class PlansTest {

    private static final Instant NOON = Instant.parse("2026-01-31T12:00:00Z");
    private static final String SURVEY_STEP = "look";

    private final DataSource database = database();
    private final FluentConfiguration migrations = Flyway.configure().dataSource(database);
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Plans plans = PlansInMemory.plans(database, Clock.fixed(NOON, ZoneOffset.UTC));

    DataSource database() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    private StoredPlan kept() {
        return plans.find("run").orElseThrow();
    }

    @Test
    void rememberTheLastPlanThatAPersonAgreedTo() {
        migrations.load().migrate();

        plans.save("run", "ovs", "1", "first", SURVEY_STEP);
        assertThat(kept().madeAt()).isEqualTo(NOON);
        assertThat(kept().survey()).isEqualTo(SURVEY_STEP);
        assertThat(kept().lastAgreed()).isEmpty();

        plans.approve("run", "olga");
        assertThat(kept().lastAgreed()).contains(new AgreedPlan("first", "olga"));

        plans.save("run", "ovs", "2", "second", SURVEY_STEP);
        // the engine was killed, so the step runs again and replaces a plan that nobody has approved
        plans.save("run", "ovs", "3", "third", SURVEY_STEP);
        assertThat(kept().approvedBy()).isNull();
        assertThat(kept().lastAgreed()).contains(new AgreedPlan("first", "olga"));

        plans.approve("run", "bert");
        assertThat(kept().body()).isEqualTo("third");
        assertThat(kept().lastAgreed()).contains(new AgreedPlan("third", "bert"));
    }

    @Test
    void migratesPlansAndMachinesOfAnEarlierRelease() {
        migrations.target("15").load().migrate();
        jdbc.sql("insert into plan (root_id, cluster, hash, body, made_at, approved_by)"
                        + " values ('run', 'ovs', '1', 'first', current_timestamp, 'olga')")
                .update();
        jdbc.sql("insert into machine (root_id, cluster, node, machine_id, own_name)"
                        + " values ('run', 'ovs', 'm1', 'id-1', 'one')")
                .update();

        migrations.target("latest").load().migrate();

        assertThat(kept().lastAgreed()).contains(new AgreedPlan("first", "olga"));
        assertThat(kept().survey()).isNull();
        NodeMachines machines = PlansInMemory.machines(database, Clock.systemUTC());
        machines.approve("run");
        assertThat(machines.findApproved("run")).containsEntry("m1", new NodeMachine("m1", "id-1", "one"));
    }
}
