package io.quiesce.lease;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.transcript.Transcript;
import java.time.Clock;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.flywaydb.core.Flyway;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The stored state of controllers in a database of its own, together with the leases and the transcript. */
public final class ControllersInMemory {

    private final JdbcClient jdbc;
    private final Transcript transcript;

    ControllersInMemory(String url) {
        DriverManagerDataSource database = new DriverManagerDataSource(url);
        Flyway.configure().dataSource(database).load().migrate();
        jdbc = JdbcClient.create(database);
        transcript = new Transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());
    }

    public ControllersInMemory() {
        this("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    public Controllers controllers() {
        return new Controllers(jdbc, transcript);
    }

    public Transcript transcript() {
        return transcript;
    }

    public Leases leases() {
        DefaultListableBeanFactory noEngine = new DefaultListableBeanFactory();
        return new Leases(
                jdbc,
                new ObjectMapper(),
                transcript,
                noEngine.getBeanProvider(RuntimeService.class),
                noEngine.getBeanProvider(RepositoryService.class));
    }

    /** Gives a run the lease on this cluster. */
    public void hold(String cluster) {
        jdbc.sql("insert into lease (cluster, root_id, runbook, person, reason, settings, taken_at, state)"
                        + " values (?, ?, 'r', 'p', '', '{}', current_timestamp, 'held')")
                .params(cluster, "run of " + cluster)
                .update();
    }
}
