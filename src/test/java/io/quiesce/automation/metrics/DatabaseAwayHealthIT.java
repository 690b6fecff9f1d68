package io.quiesce.automation.metrics;

import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.Quiesce;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** Restarting Quiesce does not bring a database back, so liveness must not depend on the database. */
@DirtiesContext
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:away;DB_CLOSE_DELAY=-1",
            "quiesce.inventory=src/test/resources/engine/inventory.yml",
            "quiesce.work.heartbeat=300ms",
            "quiesce.work.take-over=2s",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@Tag(Part.PROGRAMS)
class DatabaseAwayHealthIT {

    @LocalServerPort
    int port;

    @Autowired
    JdbcTemplate jdbc;

    @Test
    void anEngineWithoutItsDatabaseIsAliveAndNotReady() throws Exception {
        // a busy machine can delay a heartbeat beyond this short take-over time
        await().atMost(PATIENCE).until(() -> health("readiness").statusCode() == 200);

        jdbc.execute("drop all objects");

        await().atMost(PATIENCE).until(() -> health("readiness").statusCode() == 503);
        assertThat(health("readiness").body()).isEqualTo("{\"status\":\"OUT_OF_SERVICE\"}");
        assertThat(health("liveness").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> health(String group) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/health/" + group))
                                .build(),
                        BodyHandlers.ofString());
    }
}
