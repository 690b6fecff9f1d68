package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run is aborted or deleted while its commands are running: nothing is half done, and the cluster is free again. */
@Tag(Part.LAB)
class AbortAndDeletionIT extends ScenarioIT {

    private Run runInTheFlush() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        // only a broken run takes this long, even on a busy machine
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> hosts.effects("snapshot made").size() == 12);
        return run;
    }

    @Test
    void anAbortInTheFlushNeedsAReasonAndTheRightAndCleansUp() {
        Run run = runInTheFlush();

        assertThat(run.abort("operator", " ").status()).isEqualTo(400);
        assertThat(run.abort("auditor", "I do not like it").status()).isEqualTo(403);
        assertThat(new Run(port, "no-such-run").abort("operator", "try").status())
                .isEqualTo(404);
        aborts(run);
        assertThat(run.abort("operator", "once more").status()).isEqualTo(409);
    }

    private void aborts(Run run) {
        Desk.Answer answer = run.abort("operator", "the power work was called off");

        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        assertThat(run.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(leases()).isZero();
        assertThat(notes(run)).anyMatch(note -> note.contains("ovs-m1 is up"));
        assertThat(notes(run)).anyMatch(note -> note.contains("called off") && note.contains("operator"));
        assertThat(notes(run)).noneMatch(note -> note.startsWith("Left behind"));
        assertNothingRunsAnyMore(run);
    }

    private void assertNothingRunsAnyMore(Run run) {
        int sent = jdbc.sql("select count(*) from command where root_id = ?")
                .param(run.id())
                .query(Integer.class)
                .single();
        await().during(Duration.ofSeconds(1))
                .until(() -> jdbc.sql("select count(*) from command where root_id = ?")
                                .param(run.id())
                                .query(Integer.class)
                                .single()
                        == sent);
        assertThat(jdbc.sql("select count(*) from work where root_id = ? and state in ('QUEUED', 'RUNNING')")
                        .param(run.id())
                        .query(Long.class)
                        .single())
                .isZero();
    }
}
