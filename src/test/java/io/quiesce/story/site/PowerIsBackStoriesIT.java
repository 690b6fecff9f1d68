package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.support.Part;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The power returns, or Quiesce is away, while a shutdown that was approved in advance is under way. */
@Tag(Part.STORIES)
class PowerIsBackStoriesIT extends BatteryStory {

    private static final String FAILURE = "Task_ResolveFailure";
    private static final String OVS_OFF = "End_EnvironmentIsOff";

    private StoryRun flushing() {
        ups.approveInAdvance("cluster=ovs");
        hosts.ovs.fault("ovs-e1", Fault.FROZEN_FLUSH);
        StoryRun run = report("ovs");
        unattended(run, "the long flush", () -> !run.questions().isEmpty());
        return run;
    }

    private StoryRun.Question asksAboutThePower(StoryRun run) {
        hosts.ovs.fix("ovs-e1", Fault.FROZEN_FLUSH);
        StoryRun.Question question = run.asks(FAILURE).because(StepFailureReason.POWER_IS_BACK);
        assertThat(hosts.ovs.off()).isEmpty();
        return question;
    }

    @Test
    void onMainsItAsksBeforeTheFirstPowerOffAndOnlyThen() {
        StoryRun run = flushing();

        ups.reportBack("ovs");

        asksAboutThePower(run).refuses("operator", "skip").answer("retry");
        run.endsAt(OVS_OFF);
    }

    @Test
    void thePowersReturnIsRecordedAlthoughItsRowIsLockedForLong(@Autowired DataSource pool) throws SQLException {
        StoryRun run = flushing();
        CompletableFuture<Void> report;
        try (Connection other = pool.getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("select * from power_failure for update");
            report = CompletableFuture.runAsync(() -> ups.reportBack("ovs"));
            long timeout = TestRows.number(jdbc, "select lock_timeout()");
            await().pollDelay(Duration.ofMillis(timeout + 1000))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> true);
            other.rollback();
        }

        report.join();

        asksAboutThePower(run);
    }

    @Test
    void aNewReportAnswersTheQuestion() {
        StoryRun run = flushing();
        ups.reportBack("ovs");
        asksAboutThePower(run);

        ups.report("ovs");

        assertThat(run.decisions()).endsWith("powersupply retry");
        run.endsAt(OVS_OFF);
    }

    @Test
    void whileTheUpsMayStillCutItsLoadTheShutdownFinishes() {
        StoryRun run = flushing();

        ups.reportBack("ovs", false);
        hosts.ovs.fix("ovs-e1", Fault.FROZEN_FLUSH);

        run.endsAt(OVS_OFF);
    }

    @Test
    void aQuarterOfAnHourLaterItAsks() {
        StoryRun run = flushing();

        ups.reportBack("ovs", false);
        time.pass(Duration.ofMinutes(15));

        asksAboutThePower(run);
    }

    @Test
    void aClusterThatIsPartlyOffFinishes() {
        ups.approveInAdvance("cluster=ovs");
        time.before("Task_WaitUntilDown", () -> ups.reportBack("ovs"));

        report("ovs").endsAt(OVS_OFF);
    }

    @Test
    void aShutdownThatAPersonHasApprovedGoesOn() {
        StoryRun run = report("hosts");
        time.before("Task_ShutDownHosts", () -> ups.reportBack("hosts"));

        run.approve().endsAt("End_HostsAreOff");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSiteStopsAtItsCurrentClusterUnlessTheUpsMayCutItsLoad(boolean keepsLoad) {
        ups.approveInAdvance("cluster=campus");
        time.before("Task_ShutDownHosts", () -> ups.reportBack("campus", keepsLoad));
        StoryRun site = report("campus");

        if (keepsLoad) {
            runOf(site, "hosts").asks(FAILURE).because(StepFailureReason.POWER_IS_BACK);
            assertThat(hosts.apps.off()).isEmpty();
            ups.report("campus");
        }

        untilUnlocked(site);
        site.endsAt(OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts", "campus"})
    void aNewReportReplacesAShutdownThatADowntimeHolds(String name) {
        ups.approveInAdvance("cluster=" + name);
        time.before("Task_ShutDownHosts", () -> time.beAway(Duration.ofDays(3)));
        StoryRun old = startOn(name, name.equals("hosts") ? "hosts-shutdown" : SHUTDOWN, Map.of())
                .approve();
        (name.equals("hosts") ? old : runOf(old, "hosts")).asks(FAILURE).because(StepFailureReason.DOWNTIME);

        ups.report(name);
        untilUnlocked(old);

        assertThat(old.decisions()).endsWith("powersupply abort");
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aReportFromBeforeARestoreStartsNothing() {
        ups.approveInAdvance("cluster=hosts");
        time.before("Task_SurveyHosts", time::restoreBackup);

        report("hosts");
        passUnattended(3);

        assertThat(hosts.apps.changes()).isEmpty();
    }

    @Test
    void aLaterTierWithAHostThatHasRebootedNeedsANewApproval() {
        time.before("Task_ShutDownHosts", () -> hosts.ovs.rebootByHand("ovs-b1"));

        StoryRun run = runOf(start(SHUTDOWN, Map.of("powerOffBackend", true)).approve(), "ovs");

        run.asks(PLAN);
        assertThat(run.notes()).anyMatch(note -> note.contains("ovs-b1 (rebooted)"));
    }
}
