package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.run.lease.PlansInMemory;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class PowerFailureRunsTest {

    private static final Instant FIRST = Instant.parse("2026-03-14T03:00:00Z");
    private static final Instant LATER = FIRST.plusSeconds(600);

    private final JdbcClient jdbc = JdbcClient.create(PlansInMemory.database());

    @BeforeEach
    void thePowerHasFailed() {
        at(FIRST).report("r1", "lab", true, "ups");
    }

    @Test
    void aRepeatedReportKeepsTheTimeOfTheFailure() {
        at(LATER).report("r1", "lab", true, "ups");

        assertThat(failedAt()).isEqualTo(FIRST);
    }

    @Test
    void aFailureAfterThePowerWasBackHasItsOwnTime() {
        at(FIRST.plusSeconds(60)).back("lab", "ups");

        at(LATER).report("r1", "lab", true, "ups");

        assertThat(failedAt()).isEqualTo(LATER);
    }

    /** The engine would approve a plan that it has to reject, or never look at it again. */
    @Test
    void refusesAQuestionThatWasReadBeforeThePowerCameBack() {
        var outdated = new PowerFailureQuestion("r1", "r1", "t1", "Approve plan", true, "ups", FIRST, FIRST, null);

        at(LATER).back("lab", "ups");

        assertThatThrownBy(() -> at(LATER).take(outdated)).isInstanceOf(OutdatedReport.class);
    }

    @Test
    void aReplacementIsTheLatestRunButNoNewReport() {
        at(LATER).replace("r1", "r2");

        assertThat(at(LATER).latest("lab")).contains(new PowerFailureRun("r2", FIRST, null));
    }

    @Test
    void aRunBelongsOnlyToTheFailureThatWasReportedForIt() {
        PowerFailureRun run = at(LATER).latest("lab").orElseThrow();
        assertThat(run.belongsTo(new PowerReport("lab", "ups", FIRST))).isTrue();
        assertThat(run.belongsTo(new PowerReport("lab", "ups", LATER))).isFalse();

        assertThat(at(LATER).back("lab", "ups")).containsExactly("r1");

        assertThat(at(LATER).latest("lab").orElseThrow().belongsTo(new PowerReport("lab", "ups", FIRST)))
                .isFalse();
    }

    private PowerFailureRuns at(Instant now) {
        return new PowerFailureRuns(jdbc, Clock.fixed(now, ZoneOffset.UTC));
    }

    private Instant failedAt() {
        return jdbc.sql("select failed_at from power_failure_run")
                .query((row, index) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .single();
    }
}
