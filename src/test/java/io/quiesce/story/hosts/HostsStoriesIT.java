package io.quiesce.story.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.support.LeaveOutCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain hosts or their application misbehave, and a person decides. */
@Tag(Part.STORIES)
class HostsStoriesIT extends Story<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String RESTART = "hosts-restart";

    HostsStoriesIT() {
        super(ScriptedHosts::new);
    }

    @Test
    void hostsGoOffOnceAPersonAcceptsARebootAndTheNextPlanSaysWhichIsOff() {
        StoryRun run = start("hosts-shutdown", Map.of("leaveOut", "db-1"));
        run.findings().assertHas(LeaveOutCode.NODE_UP);
        hosts.rebootByHand("db-2");

        run.approve()
                .asks("Task_ResolveFailure")
                .because(StepFailureReason.UNEXPECTED_REBOOT)
                .answer("retry");

        run.endsAt("End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-2");
        start("hosts-shutdown", Map.of("leaveOut", "db-2"))
                .findings()
                .assertHas(LeaveOutCode.NODE_OFF)
                .assertLacks(LeaveOutCode.NODE_UP);
    }

    @Test
    void anApplicationThatDoesNotStopKeepsTheHostsOn() {
        hosts.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_HaltApplications")
                .because(StepFailureReason.UNEXPECTED_EXIT_CODE)
                .answer("retry");
        StoryRun.Question again = run.failsAt("Task_HaltApplications").because(StepFailureReason.UNEXPECTED_EXIT_CODE);
        assertThat(hosts.changes()).isEmpty();
        again.answer("skip");

        run.endsAt("End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aHostThatDoesNotGoOffLeadsToAQuestion() {
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();

        StoryRun.Question failure =
                run.failsAt("Task_WaitUntilHostsAreOff", "db-2").because(StepFailureReason.NODE_NOT_DOWN);
        assertThat(hosts.off()).containsExactly("db-1");
        hosts.fix("db-2", Fault.IGNORES_SHUTDOWN);
        failure.answer("retry");

        run.endsAt("End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.changes("halt")).containsExactly("ledger");
    }

    @Test
    void aRestartStartsApplicationsThatAnAbandonedShutdownHalted() {
        hosts.fault("db-2", Fault.IGNORES_SHUTDOWN);
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.failsAt("Task_WaitUntilHostsAreOff", "db-2")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("abandon");
        shutdown.endsAt("End_ShutdownAbandoned");

        hosts.loseCommands("db-1", "ledger");
        StoryRun skipping = shutdown.next(RESTART).approve();
        skipping.failsAt("Task_StartApplications").answer("skip");
        skipping.endsAt("End_HostsAreBack");
        StoryRun abandoned = start(RESTART).approve();
        abandoned.failsAt("Task_StartApplications").answer("abandon");
        abandoned.endsAt("End_RestartAbandoned");

        StoryRun third = start(RESTART).approve();
        StoryRun.Question failure = third.failsAt("Task_StartApplications");
        hosts.fixConnection("db-1");
        failure.answer("retry");
        third.endsAt("End_HostsAreBack");
        assertThat(hosts.changes("start")).containsExactly("ledger");
    }

    @Test
    void aRunThatIsAbortedOrGivenUpEarlyLeavesTheHostsAsTheyAre() {
        hosts.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun abandoned = start(SHUTDOWN).approve();
        abandoned
                .failsAt("Task_HaltApplications")
                .because(StepFailureReason.UNEXPECTED_EXIT_CODE)
                .answer("abandon");
        abandoned.endsAt("End_ShutdownAbandoned");

        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.failsAt("Task_HaltApplications").because(StepFailureReason.UNEXPECTED_EXIT_CODE);
        shutdown.abort();
        shutdown.endsAt("End_ShutdownAborted");

        hosts.cutPower("db-2");
        hosts.fault("db-2", Fault.BMC_DEAD);
        StoryRun restart = start(RESTART).approve();
        restart.failsAt("Task_SwitchOnHosts", "db-2");
        restart.abort();
        restart.endsAt("End_RestartAborted");
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHUTDOWN, RESTART})
    void aChangedPlanNeedsANewApproval(String runbook) {
        StoryRun run = start(runbook);
        time.pass(PLAN_AGES);
        hosts.fault("db-2", Fault.CLOCK_SKEW);

        run.approve();

        run.findings().assertHas(HostCode.CLOCK_SKEW);
        run.asks("Task_ApprovePlan").answerAs("approver", "reject");
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }
}
