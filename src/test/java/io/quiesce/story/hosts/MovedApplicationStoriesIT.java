package io.quiesce.story.hosts;

import static io.quiesce.steps.support.StepFailureReason.MAY_RUN_ELSEWHERE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Copies;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run has stopped the only copy of ledger on db-1. No run starts it there while it runs on db-2. */
@Tag(Part.STORIES)
class MovedApplicationStoriesIT extends StatusStory<ScriptedHosts> {

    private static final String REBOOT = "Task_RebootHosts";
    private static final String START = "Task_StartApplications";

    private Set<String> copies;

    MovedApplicationStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void oneCopy() {
        copies = Copies.of(hosts, "ledger", "db-1");
    }

    private StoryRun askingAboutTheReboot() {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = start("hosts-reboot-host", Map.of("node", "db-1")).approve();
        run.failsAt(REBOOT);
        hosts.fix("db-1", Fault.REFUSES_REBOOT);
        return run;
    }

    private StoryRun abandoned() {
        StoryRun run = askingAboutTheReboot();
        run.failsAt(REBOOT).answer("abandon");
        run.endsAt("End_RebootAbandoned");
        settle();
        return run;
    }

    @Test
    void aCheckClosesTheEntry() {
        StoryRun run = abandoned();
        assertThat(run.openChanges()).containsExactly("db-1 application");

        copies.add("db-2");
        checkNow();

        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aSeriesStartsNoSecondCopy() {
        abandoned();
        copies.add("db-2");

        start("hosts-rolling-reboot", Map.of("onlyIfNeeded", true)).approve().endsAt(SeriesStory.DONE);

        assertThat(copies).containsExactly("db-2");
    }

    @Test
    void aRestartAsksTheHostsAgainAfterItsPlan() {
        abandoned();
        StoryRun restart = start("hosts-restart");
        restart.asks("Task_ApprovePlan");
        copies.add("db-2");

        restart.approve().endsAt("End_HostsAreBack");

        assertThat(copies).containsExactly("db-2");
        assertThat(restart.openChanges()).isEmpty();
    }

    @Test
    void itMayMoveWhileTheRunAsks() {
        StoryRun run = askingAboutTheReboot();
        copies.add("db-2");

        run.failsAt(REBOOT).answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(copies).containsExactly("db-2");
    }

    @Test
    void aSilentHostHoldsUpTheStartUntilItIsProvedOff() {
        StoryRun run = askingAboutTheReboot();
        hosts.fault("db-2", Fault.UNREACHABLE);
        run.failsAt(REBOOT).answer("skip");

        StoryRun.Question question = run.failsAt(START, "db-1").because(MAY_RUN_ELSEWHERE);
        assertThat(copies).isEmpty();
        hosts.cutPower("db-2");
        question.answer("retry");

        run.endsAt("End_StepsWereSkipped");
        assertThat(copies).containsExactly("db-1");
    }

    @Test
    void aPlanNamesAStoppedApplicationThatTheInventoryNoLongerHas() {
        abandoned();
        jdbc.sql("update open_change set name = 'books', phrase = 'books is stopped'")
                .update();

        start("hosts-restart")
                .findings()
                .assertHas(OpenChangeCode.NOT_IN_INVENTORY, "db-1: books is stopped")
                .assertLacks(ApplicationCode.NONE_HALTED);
    }
}
