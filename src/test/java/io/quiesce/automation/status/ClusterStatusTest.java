package io.quiesce.automation.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.status.StatusQueue.AfterRun;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.record.transcript.TestRows;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class ClusterStatusTest {

    private final JdbcClient jdbc = JdbcClient.create(database());
    private final ClusterStatus status = new ClusterStatus(jdbc);
    private final StatusQueue queue = new StatusQueue(jdbc);

    private static ClusterState state(String statusRun, int second, CheckStatus result) {
        return new ClusterState(
                "c",
                statusRun,
                Instant.ofEpochSecond(second),
                List.of(CheckResult.of("Hosts", "c", result, "So it is.")));
    }

    private Instant since() {
        ClusterState latest = status.findLatest("c").orElseThrow();
        return latest.since(latest.checks().get(0));
    }

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void anOlderStateThatEndsLaterAnswersItsRunAndLeavesTheLatestAlone() {
        AfterRun run = new AfterRun("c", "run");
        queue.enqueue(run);
        queue.assignStatusRun(run, "slow");
        status.save(state("quick", 20, CheckStatus.OK));

        status.save(state("slow", 10, CheckStatus.CRITICAL));

        assertThat(status.findLatest("c")).map(ClusterState::runId).contains("quick");
        assertThat(status.findAll().get("c").runId()).isEqualTo("quick");
        assertThat(status.findAfterRun("run")).map(ClusterState::runId).contains("slow");
    }

    @Test
    void aProblemKeepsItsAgeUntilItIsOver() {
        status.save(state("1", 10, CheckStatus.WARNING));
        status.save(state("2", 20, CheckStatus.WARNING));
        status.save(state("3", 30, CheckStatus.WARNING));
        assertThat(since()).isEqualTo(Instant.ofEpochSecond(10));

        status.save(state("4", 40, CheckStatus.OK));
        status.save(state("5", 50, CheckStatus.WARNING));
        assertThat(since()).isEqualTo(Instant.ofEpochSecond(50));
    }

    @Test
    void onlyOneOfTwoEnginesTakesWhatIsDue() {
        queue.enqueue(new AfterRun("c", "run"));
        status.request("c", "olga");
        status.request("c", "omar");
        AfterRun run = queue.findDueAfterRuns().get(0);

        assertThat(queue.findRequests())
                .singleElement()
                .satisfies(request -> assertThat(List.of(queue.take(request), queue.take(request)))
                        .containsExactly(true, false));
        assertThat(List.of(queue.take(run), queue.take(run))).containsExactly(true, false);
    }
}
