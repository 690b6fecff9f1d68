package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class PowerFailureRowsTest {

    private static final Instant FIRST = Instant.parse("2026-03-14T03:00:00Z");
    private static final long HOUR = 3600;

    private final JdbcClient jdbc = JdbcClient.create(database());

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void aFailureLastsUntilSixHoursAfterItsLastReport() {
        report(0, "lab");

        assertThat(report(5 * HOUR, "lab").failedAt()).isEqualTo(FIRST);
        assertThat(report(10 * HOUR, "lab").failedAt()).isEqualTo(FIRST);
        assertThat(report(16 * HOUR, "lab").failedAt()).isEqualTo(FIRST.plusSeconds(16 * HOUR));
    }

    @Test
    void theReturnOfThePowerEndsOnlyThatClustersFailure() {
        report(0, "lab");
        report(0, "other");

        after(1).markPowerBack("lab", "ups", true);

        assertThat(report(2, "lab").failedAt()).isEqualTo(FIRST.plusSeconds(2));
        assertThat(report(2, "other").failedAt()).isEqualTo(FIRST);
    }

    @Test
    void aRenewedFailureBeginsWithItsLastReport() {
        report(0, "lab");
        report(60, "lab");

        after(61).renew("lab");

        assertThat(after(61).find("lab").orElseThrow().failedAt()).isEqualTo(FIRST.plusSeconds(60));
    }

    @Test
    void aNewReportEndsTheDoubtAndBeginsANewFailure() {
        PowerFailure first = report(0, "lab");
        after(1).markInDoubt(first);
        assertThat(after(1).find("lab").orElseThrow().isInDoubt()).isTrue();

        PowerFailure second = report(2, "lab");
        after(3).markInDoubt(first);

        assertThat(second.failedAt()).isEqualTo(FIRST.plusSeconds(2));
        assertThat(after(3).find("lab").orElseThrow().isInDoubt()).isFalse();
    }

    @Test
    void onlyOneOfTwoEnginesMayMakeAMove() {
        PowerFailure seenByBoth = report(0, "lab");

        assertThat(after(1).claim(seenByBoth, false)).isTrue();
        assertThat(after(1).claim(seenByBoth, false)).isFalse();
    }

    @Test
    void noMoveIsMadeThatWasDecidedBeforeThePowerCameBack() {
        PowerFailure seen = report(0, "lab");
        after(1).markPowerBack("lab", "ups", true);

        assertThat(after(1).claim(seen, false)).isFalse();
    }

    @Test
    void anUpgradeCarriesOnOnlyTheFailuresThatAreBeingWorkedOn() {
        DataSource database = TestRows.emptyDatabase();
        TestRows.migrate(database, "68");
        JdbcClient old = JdbcClient.create(database);
        old.sql("""
                        insert into power_failure (cluster, failed_at, reported_at)
                        values ('ended', now(), now()), ('running', now(), now()), ('yielding', now(), now());
                        insert into power_failure_run (root_id, cluster, begun_by_it, reported_by, failed_at, reported_at)
                        select name, name, true, 'ups', now(), now() from (values 'ended', 'running', 'before-v32') as runs (name);
                        insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at, state)
                        select cluster, cluster, root_id, 'hosts-shutdown', 'ups', '', '{}', now(), 'held'
                        from power_failure_run where cluster <> 'ended';
                        insert into yielding_run values ('patching', 'yielding', 'ups', now())""").update();

        TestRows.migrate(database, "81");

        assertThat(new PowerFailureRows(old, Clock.systemUTC()).findUnsettled())
                .allMatch(failure -> failure.reportedBy().equals("ups"))
                .extracting(PowerFailure::cluster)
                .containsExactlyInAnyOrder("running", "yielding", "before-v32");
    }

    private PowerFailure report(long seconds, String cluster) {
        after(seconds).report(cluster, "ups");
        return after(seconds).find(cluster).orElseThrow();
    }

    private PowerFailureRows after(long seconds) {
        return new PowerFailureRows(jdbc, Clock.fixed(FIRST.plusSeconds(seconds), ZoneOffset.UTC));
    }
}
