package io.quiesce.lab.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.lab.standin.SimulatedCluster.Answer;
import io.quiesce.support.Part;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulated PostgreSQL answers like the real one. Its state depends on the services that run on its hosts. */
@Tag(Part.LAB)
class PostgreSqlTest {

    private static final String STREAMING =
            "runuser -u postgres -- psql -Atc \"select count(*) from pg_stat_replication where state = 'streaming'\"";
    private static final String STATE =
            "pg_controldata /var/lib/postgresql/15/main | sed -n 's/Database cluster state: *//p'";

    @TempDir
    Path directory;

    private SimulatedCluster lab;

    @BeforeEach
    void seed() {
        lab = SimulatedCluster.hostsLab(directory);
    }

    private String strippedOutput(String node, String line) {
        return lab.output(node, line).strip();
    }

    @Test
    void answersAsRecorded() {
        assertThat(RecordedSession.repeat(
                        lab, "/lab/postgresql-recorded.txt", Map.of("amber", "db-1", "beryl", "db-2")))
                .isGreaterThan(20);
    }

    @Test
    void theServiceIsStoppedBeforeItsServer() {
        SimulatedCluster slow = lab.atPace(5);
        assertThat(slow.output(
                        "db-1",
                        "systemctl stop postgresql; systemctl is-active postgresql postgresql@15-main; pg_isready"))
                .isEqualTo("inactive\ndeactivating\n/var/run/postgresql:5432 - rejecting connections\n");
        assertThat(slow.output("db-1", "systemctl status postgresql@15-main"))
                .contains("Active: deactivating (stop-sigterm) since ", "Main PID: ");
    }

    @Test
    void aServerThatWasStoppedSaysSoAndStreamsAgainOnceItIsBack() {
        lab.on("db-2", "systemctl stop postgresql@15-main");
        assertThat(strippedOutput("db-2", "systemctl is-active postgresql")).isEqualTo("active");
        assertThat(strippedOutput("db-2", STATE)).isEqualTo("shut down in recovery");
        assertThat(strippedOutput("db-2", "pg_lsclusters -h")).contains(" down,recovery ");
        assertThat(lab.on("db-2", "pg_isready"))
                .isEqualTo(new Answer(2, "/var/run/postgresql:5432 - no response\n", ""));
        assertThat(strippedOutput("db-1", STREAMING)).isEqualTo("0");

        lab.on("db-1", "systemctl stop postgresql@15-main");
        assertThat(strippedOutput("db-1", STATE)).isEqualTo("shut down");
        assertThat(lab.on("db-1", STREAMING).err()).contains("Is the server running locally");

        lab.on("db-2", "systemctl start postgresql@15-main");
        lab.on("db-1", "systemctl start postgresql@15-main");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> strippedOutput("db-1", STREAMING).equals("1"));
        assertThat(strippedOutput("db-1", STATE)).isEqualTo("in production");
    }

    @Test
    void psqlSaysWhichQuestionsItKnows() {
        Answer answer = lab.on("db-1", "sudo -u postgres psql -Atc 'drop table ledger'");

        assertThat(answer.code()).isEqualTo(1);
        assertThat(answer.err()).contains("knows only these questions", "select pg_is_in_recovery()");
    }

    @Test
    void theMainTargetStartsWhatIsEnabled() {
        lab.on("db-1", "systemctl stop cron ledger; systemctl disable cron");

        assertThat(lab.output("db-1", "systemctl start multi-user.target; systemctl is-active cron ledger"))
                .isEqualTo("inactive\nactive\n");
    }

    @Test
    void aServiceThatWillNotStopGoesOn() {
        lab.faults("db-1", "{\"service-will-not-stop\": {\"service\": \"ledger\"}}");

        assertThat(lab.on("db-1", "systemctl stop ledger").err())
                .startsWith("Failed to stop ledger.service: Operation refused");
        assertThat(strippedOutput("db-1", "systemctl is-active ledger")).isEqualTo("active");
    }
}
