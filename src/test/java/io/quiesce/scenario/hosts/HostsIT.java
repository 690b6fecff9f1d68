package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plain hosts go down and come back, with the application that runs on them. */
@Tag(Part.LAB)
class HostsIT extends ScenarioIT {

    private static final Map<String, Object> ALL = Map.of("cluster", "hosts-lab", "reason", "power work");
    private static final String COUNT_CLIENTS =
            "runuser -u postgres -- psql -Atc \"select count(*) from pg_stat_activity where"
                    + " backend_type = 'client backend' and pid <> pg_backend_pid()\"";

    @Override
    public String cluster() {
        return "hosts-lab";
    }

    private Run approvedRun(String runbook) {
        Run run = start(runbook, ALL);
        run.approve();
        return run;
    }

    private void assertEnd(Run run, String end) {
        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo(end);
        assertThat(leases()).isZero();
    }

    private void awaitLedgerConnected() {
        await().atMost(Duration.ofSeconds(20))
                .until(() -> byHand("db-1", COUNT_CLIENTS).equals("1\n"));
    }

    @Test
    void theApplicationStopsThenTheHostsGoOffAndAllComesBack() {
        Run shutdown = start("hosts-shutdown", ALL);
        ShownFindings.of(shutdown)
                .assertHas(ApplicationCode.RUNS, "ledger", "db-1")
                .assertLacks(IdentityCode.ENGINE_HOST);
        shutdown.approve();
        assertEnd(shutdown, "End_HostsAreOff");

        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.effects().stream()
                        .map(Effect::effect)
                        .filter(effect -> !effect.startsWith("node "))
                        .toList())
                .containsExactly("service stopped", "shutdown requested", "shutdown requested");

        assertEnd(approvedRun("hosts-restart"), "End_HostsAreBack");

        assertThat(hosts.off()).isEmpty();
        assertThat(byHand("db-1", "systemctl is-active ledger")).isEqualTo("active\n");
        awaitLedgerConnected();
    }
}
