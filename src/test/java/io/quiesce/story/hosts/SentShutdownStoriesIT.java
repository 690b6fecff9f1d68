package io.quiesce.story.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A host was told to shut down, and still answers when its run is abandoned. */
@Tag(Part.STORIES)
class SentShutdownStoriesIT extends Story<ScriptedHosts> {

    private static final String RESTART = "hosts-restart";
    private static final String SENT = "db-2 shutdown";

    SentShutdownStoriesIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun abandoned() {
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start("hosts-shutdown").approve();
        run.failsAt("Task_WaitUntilHostsAreOff", "db-2").answer("abandon");
        run.endsAt("End_ShutdownAbandoned");
        hosts.fix("db-2", Fault.IGNORES_SHUTDOWN);
        assertThat(run.openChanges()).containsExactlyInAnyOrder("db-1 application", SENT);
        return run;
    }

    private StoryRun restarted() {
        StoryRun restart = abandoned().next(RESTART);
        restart.findings().assertHas(OpenChangeCode.SHUTDOWN_SENT);
        restart.approve().endsAt("End_HostsAreBack");
        return restart;
    }

    @Test
    void theNextPlanWarnsAndARestartDoesNotEndIt() {
        assertThat(restarted().openChanges()).containsExactly(SENT);
    }

    @Test
    void itEndsWhenTheHostIsOff() {
        abandoned();
        hosts.cutPower("db-2");

        start(RESTART).findings().assertLacks(OpenChangeCode.SHUTDOWN_SENT);
    }

    @Test
    void itEndsWhenTheRestartSeesANewBoot() {
        StoryRun restart = abandoned().next(RESTART);
        restart.findings().assertHas(OpenChangeCode.SHUTDOWN_SENT);
        hosts.cutPower("db-2");

        restart.approve().endsAt("End_HostsAreBack");

        assertThat(restart.openChanges()).isEmpty();
    }

    @Test
    void itEndsWithARebootByQuiesce() {
        restarted();

        StoryRun reboot = start("hosts-reboot-host", Map.of("node", "db-2")).approve();
        reboot.endsAt("End_HostIsBack");

        assertThat(reboot.openChanges()).isEmpty();
    }

    @Test
    void itEndsWhenTheHostHasIgnoredItForHalfAnHour() {
        abandoned();
        time.pass(Duration.ofMinutes(30));

        start(RESTART).findings().assertLacks(OpenChangeCode.SHUTDOWN_SENT);
    }

    @Test
    void itStaysWhileTheHostIsStopping() {
        abandoned();
        hosts.fault("db-2", Fault.STOPPING);
        time.pass(Duration.ofHours(1));

        start(RESTART).findings().assertHas(OpenChangeCode.SHUTDOWN_SENT);
    }

    @Test
    void aRefusedShutdownLeavesNothingOpen() {
        StoryRun run = start("hosts-shutdown");
        run.asks("Task_ApprovePlan");
        hosts.fault("db-2", Fault.NOT_ROOT);

        run.approve().failsAt("Task_ShutDownHosts", "db-2").answer("abandon");

        run.endsAt("End_ShutdownAbandoned");
        assertThat(run.openChanges()).containsExactly("db-1 application");
    }
}
