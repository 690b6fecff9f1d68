package io.quiesce.scenario.hosts;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.hosts.HostCode;
import io.quiesce.steps.support.ApplicationCode;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain hosts go down and come back, with the application that runs on them. */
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

    private void abortAndAssertEnd(Run run, String end) {
        assertThat(run.abort("operator", "the power work was called off").status())
                .isEqualTo(202);
        assertEnd(run, end);
    }

    private void awaitLedgerConnected() {
        await().atMost(Duration.ofSeconds(20))
                .until(() -> byHand("db-1", COUNT_CLIENTS).equals("1\n"));
    }

    @Test
    void theApplicationStopsThenTheHostsGoOffAndAllComesBack() {
        Run shutdown = start("hosts-shutdown", ALL);
        ShownFindings.of(shutdown).assertHas(ApplicationCode.RUNS, "ledger", "db-1");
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

    @Test
    void anApplicationThatDoesNotStopKeepsTheHostsOn() {
        hosts.fault("db-1", "service-will-not-stop", Map.of());
        Run run = approvedRun("hosts-shutdown");

        run.resolveFailure(UNEXPECTED_EXIT_CODE, "db-1", "retry");
        run.awaitTask("Task_ResolveFailure");
        assertThat(hosts.effects()).isEmpty();
        run.resolveFailure(UNEXPECTED_EXIT_CODE, "db-1", "skip");

        assertEnd(run, "End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aHostThatDoesNotGoOffLeadsToAQuestion() {
        hosts.fault("db-2", "ignores-shutdown", Map.of());
        Run run = approvedRun("hosts-shutdown");

        run.assertThatFailure().hasReason(NODE_NOT_DOWN).isOn("db-2");
        assertThat(hosts.off()).containsExactly("db-1");
        hosts.mend("db-2", "ignores-shutdown");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertEnd(run, "End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.objectsOf("service stopped")).containsExactly("ledger");
    }

    @Tag("matrix")
    @Test
    void aRestartStartsApplicationsThatAnAbandonedShutdownHalted() {
        hosts.fault("db-2", "ignores-shutdown", Map.of());
        Run shutdown = approvedRun("hosts-shutdown");
        shutdown.resolveFailure(NODE_NOT_DOWN, "db-2", "abandon");
        assertEnd(shutdown, "End_ShutdownAbandoned");
        hosts.mend("db-2", "ignores-shutdown");

        // db-1 loses every command about ledger, so two restarts fail to start it
        hosts.fault("db-1", "drops-line", Map.of("match", "ledger", "when", "before", "count", 1000));
        Run skipping = shutdown.next("hosts-restart");
        skipping.approve();
        skipping.resolveFailure("db-1: ", "skip");
        assertEnd(skipping, "End_HostsAreBack");
        Run abandoned = approvedRun("hosts-restart");
        abandoned.resolveFailure("db-1: ", "abandon");
        assertEnd(abandoned, "End_RestartAbandoned");

        // the third restart still knows that it must start ledger
        hosts.mend("db-1", "drops-line");
        assertEnd(approvedRun("hosts-restart"), "End_HostsAreBack");
        awaitLedgerConnected();
    }

    @Tag("matrix")
    @Test
    void aRunThatIsAbortedOrGivenUpEarlyLeavesTheHostsAsTheyAre() {
        hosts.fault("db-1", "service-will-not-stop", Map.of());
        Run refused = approvedRun("hosts-shutdown");
        refused.resolveFailure(UNEXPECTED_EXIT_CODE, "db-1", "abandon");
        assertEnd(refused, "End_ShutdownAbandoned");

        Run shutdown = approvedRun("hosts-shutdown");
        shutdown.awaitTask("Task_ResolveFailure");
        abortAndAssertEnd(shutdown, "End_ShutdownAborted");
        assertThat(hosts.off()).isEmpty();

        hosts.power("db-2", "off");
        hosts.fault("db-2", "bmc-dead", Map.of());
        Run restart = approvedRun("hosts-restart");
        restart.awaitTask("Task_ResolveFailure");
        abortAndAssertEnd(restart, "End_RestartAborted");
        assertThat(hosts.off()).containsExactly("db-2");
    }

    @Tag("matrix")
    @ParameterizedTest
    @ValueSource(strings = {"hosts-shutdown", "hosts-restart"})
    void aChangedPlanNeedsANewApproval(String runbook) {
        Run run = start(runbook, ALL);
        run.awaitTask("Task_ApprovePlan");
        // a plan counts as old after 15 minutes
        jdbc.sql("update plan set made_at = ? where root_id = ?")
                .params(Timestamp.from(Instant.now().minus(Duration.ofMinutes(16))), run.id())
                .update();
        // the wrong clock adds a finding to the renewed plan
        hosts.fault("db-2", "clock-skew", Map.of("seconds", 300));
        run.approve();

        ShownFindings.of(run).assertHas(HostCode.CLOCK_SKEW);
        run.decide("approver", "Task_ApprovePlan", "reject");
        assertEnd(run, "End_PlanWasRejected");
        assertThat(hosts.effects()).isEmpty();
        assertThat(hosts.off()).isEmpty();
    }
}
