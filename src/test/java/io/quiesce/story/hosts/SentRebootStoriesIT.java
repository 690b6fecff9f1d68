package io.quiesce.story.hosts;

import static io.quiesce.steps.applications.OpenChangeCode.REBOOT_SENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A host was told to reboot, and its run ends before it has done so. */
@Tag(Part.STORIES)
class SentRebootStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String RESTART = "hosts-restart";
    private static final String REBOOT = "Task_RebootHosts";
    private static final String SENT = "db-1 reboot";

    SentRebootStoriesIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun rebootWith(Fault fault) {
        hosts.fault("db-1", fault);
        return start("hosts-reboot-host", Map.of("node", "db-1")).approve();
    }

    private StoryRun abandonedWith(Fault fault) {
        StoryRun run = rebootWith(fault);
        run.failsAt(REBOOT, "db-1").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        hosts.fix("db-1", fault);
        return run;
    }

    @Test
    void theEndAndTheNextPlanNameItAndARestartDoesNotEndIt() {
        StoryRun run = abandonedWith(Fault.IGNORES_SHUTDOWN);
        assertThat(run.openChanges()).containsExactlyInAnyOrder("db-1 application", SENT);
        assertThat(run.notes()).anyMatch(note -> note.contains("db-1: a reboot was sent"));

        StoryRun restart = start(RESTART);
        restart.findings().assertHas(REBOOT_SENT);
        restart.approve().endsAt("End_HostsAreBack");

        assertThat(restart.openChanges()).containsExactly(SENT);
    }

    @Test
    void itEndsWithANewBoot() {
        abandonedWith(Fault.IGNORES_SHUTDOWN);
        hosts.rebootByHand("db-1");

        start(RESTART).findings().assertLacks(REBOOT_SENT);
    }

    @Test
    void itStaysWhileTheHostIsStoppingHoweverLongThatTakes() {
        abandonedWith(Fault.IGNORES_SHUTDOWN);
        hosts.fault("db-1", Fault.STOPPING);
        time.pass(Duration.ofHours(1));

        start(RESTART).findings().assertHas(REBOOT_SENT);
    }

    @Test
    void itEndsWhenTheHostHasIgnoredItForHalfAnHour() {
        abandonedWith(Fault.IGNORES_SHUTDOWN);
        time.pass(Duration.ofMinutes(30));

        start(RESTART).findings().assertLacks(REBOOT_SENT);
    }

    @Test
    void itEndsWithAShutdown() {
        abandonedWith(Fault.IGNORES_SHUTDOWN);
        StoryRun shutdown = start("hosts-shutdown").approve();

        shutdown.endsAt("End_HostsAreOff");

        assertThat(shutdown.openChanges()).containsExactly("db-1 application");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSES_REBOOT", "LATE_FOREIGN_UPGRADE", "BOOT_UNFINISHED"})
    void aRebootThatWasRefusedOrHasHappenedIsNotInEffect(Fault fault) {
        StoryRun run = rebootWith(fault);

        run.failsAt(REBOOT, "db-1");

        assertThat(run.column("select kind from open_change where root_id = ? and closed_at is null"))
                .containsExactly("application");
    }

    @Test
    void aRefusalDoesNotEndAnEarlierRequest() {
        abandonedWith(Fault.IGNORES_SHUTDOWN);

        assertThat(abandonedWith(Fault.REFUSES_REBOOT).openChanges()).contains(SENT);
    }

    @Test
    void aSkipWarnsAndLeavesItInEffect() {
        StoryRun run = rebootWith(Fault.IGNORES_SHUTDOWN);
        StoryRun.Question question = run.failsAt(REBOOT, "db-1");
        assertThat(run.page("questions").toString()).contains("a reboot was sent");

        question.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(run.openChanges()).containsExactly(SENT);
    }

    @Test
    void aSkipAfterALateRebootLeavesNothingInEffect() {
        StoryRun run = rebootWith(Fault.IGNORES_SHUTDOWN);
        StoryRun.Question question = run.failsAt(REBOOT, "db-1");
        hosts.rebootByHand("db-1");

        question.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aSeriesAsksBeforeItRebootsTheNextHost() {
        hosts.fault("db-1", Fault.IGNORES_SHUTDOWN);
        StoryRun series = start("hosts-rolling-reboot").approve();
        child(series, "db-1").failsAt(REBOOT).answer("skip");

        series.failsAt("Task_RunSeries", "db-1").answer("skip");

        child(series, "db-2").findings().assertHas(REBOOT_SENT);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }
}
