package io.quiesce.scenario.hosts;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An aborted Ceph run reports the state that it leaves behind, and the next run continues from there. */
class CephAbortIT extends CephScenarioIT {

    private void abortAndAssertEnd(Run run, String end) {
        Desk.Answer answer = run.abort("operator", "the power work was called off");
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        assertEnd(run, end);
    }

    private void awaitEffects(String effect, int number) {
        await().atMost(Duration.ofMinutes(4)).until(() -> hosts.effects(effect).size() >= number);
    }

    @Test
    void aRestartUndoesAShutdownAbortedWithAllServicesStopped() {
        for (String node : CEPH) {
            hosts.fault(node, "ignores-shutdown", Map.of());
        }
        Run shutdown = approved("ceph-shutdown", WHOLE);
        awaitEffects("shutdown ignored", 4);
        abortAndAssertEnd(shutdown, "End_ShutdownAborted");

        assertThat(hosts.off()).isEmpty();
        assertThat(happened("service stopped")).hasSize(12);
        assertThat(notes(shutdown))
                .contains(
                        "ce-1 is up",
                        "ce-4 is up",
                        "Nothing takes back what these steps have done: Halt applications, Take CephFS down,"
                                + " Set noout, Stop OSDs, Stop managers, Stop monitors");

        hosts.fault("ce-4", "osd-stays-down", Map.of());
        Run restart = approved("ceph-restart", WHOLE);
        awaitLeft(restart, "2 OSDs left");
        abortAndAssertEnd(restart, "End_RestartAborted");
        assertThat(happened("flag unset")).as("nothing is copied meanwhile").isEmpty();

        hosts.mend("ce-4", "osd-stays-down");
        assertEnd(approved("ceph-restart", WHOLE), "End_ClusterIsBack");
        assertThat(happened("flag unset")).containsExactly("noout");
        assertWhole();
    }

    @Tag("matrix")
    @Test
    void aHostThatStayedOnIsTakenBackAfterAbandonedRuns() {
        hosts.fault("ce-1", "ignores-shutdown", Map.of());
        Run first = approved("ceph-stop-host", of("ce-1"));
        first.assertThatFailure().hasReason(NODE_NOT_DOWN).isOn("ce-1");
        first.decide("operator", "Task_ResolveFailure", "abandon");
        assertEnd(first, "End_StopAbandoned");

        Run second = approved("ceph-stop-host", of("ce-1"));
        awaitEffects("shutdown ignored", 2);
        abortAndAssertEnd(second, "End_StopAborted");
        assertThat(hosts.off()).isEmpty();
        assertThat(happened("host flag set")).containsExactly("noout ce-1");
        assertThat(happened("service stopped"))
                .containsExactlyInAnyOrder("ceph-osd@0", "ceph-mon@ce-1", "ceph-mgr@ce-1");

        hosts.fault("ce-1", "osd-stays-down", Map.of());
        Run start = approved("ceph-start-host", of("ce-1"));
        awaitLeft(start, "1 OSD left");
        abortAndAssertEnd(start, "End_StartAborted");
        assertThat(happened("host flag unset")).isEmpty();

        hosts.mend("ce-1", "osd-stays-down");
        assertEnd(approved("ceph-start-host", of("ce-1")), "End_HostIsBack");
        assertThat(happened("host flag unset")).containsExactly("noout ce-1");
        assertThat(happened("image closed")).as("the client worked on").isEmpty();
        assertWhole();
    }
}
