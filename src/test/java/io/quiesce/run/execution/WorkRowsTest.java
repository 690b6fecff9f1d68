package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.step.Failure;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkRowsTest extends StoreFixture {

    private static final WorkItem ITEM = new WorkItem(
            "work",
            "run",
            "instance",
            null,
            "reboot",
            "Task_Step",
            "bean",
            "olga",
            Map.of("a", "b"),
            WorkState.QUEUED,
            0,
            0,
            at(-1),
            null);

    private final Presence presence = PresenceInMemory.register(source);
    private final WorkRows rows = new WorkRows(jdbc, clock, presence);

    WorkRowsTest() {
        rows.insert(ITEM);
    }

    @Test
    void queuedWorkIsDueAndOpen() {
        createEngineTables();
        insert("work", "activity_instance_id, state", "activity", "RUNNING");

        assertThat(rows.find("work")).contains(ITEM);
        assertThat(rows.findDue(5)).containsExactly("work");
        assertThat(rows.isDueFor("run", Duration.ofSeconds(1))).isTrue();
        assertThat(rows.findOpen("activity")).contains("id");
        assertThat(rows.findOpenBeside("instance", "Task_Step", "bean")).containsExactly("work");
        assertThat(rows.hasOpenForRun("run", "bean")).isTrue();
        assertThat(rows.findActiveRuns(Set.of("run", "gone"))).containsExactly("run");
    }

    @Test
    void queuedWorkWakesTheWorkers() {
        createEngineTables();
        List<String> woken = new ArrayList<>();

        new WorkPoll(jdbc, clock, "one", () -> false, () -> woken.add("workers"), () -> woken.add("jobs")).run();

        assertThat(woken).containsExactly("workers");
    }

    @Test
    void workIsPostponedAndEnds() {
        assertThat(rows.claim("work")).isTrue();
        assertThat(rows.postpone("work", Duration.ofSeconds(5), 3)).isTrue();
        assertThat(rows.makeDue("run")).containsExactly("work");
        assertThat(rows.claim("work")).isTrue();
        rows.heartbeat();
        assertThat(rows.runningHere()).containsExactly(new WorkRows.WorkRound("work", 1));
        assertThat(rows.isRunningHere("work")).isTrue();

        assertThat(rows.end("work", "done")).isTrue();
        assertThat(rows.endedFor(Duration.ofSeconds(-5))).containsExactly("work");
        assertThat(rows.close("work")).isTrue();
        assertThat(rows.find("work").stream())
                .extracting(WorkItem::state, WorkItem::round, WorkItem::tries, WorkItem::outcome)
                .containsExactly(tuple(WorkState.CLOSED, 1, 3, "done"));
    }

    @Test
    void stuckWorkIsQueuedAgain() {
        rows.claim("work");

        assertThat(rows.markStuck("work", WorkState.RUNNING, "full")).isTrue();
        assertThat(rows.findStuck("run")).containsExactly("work");
        assertThat(rows.unstick("work")).isTrue();
        assertThat(rows.cancelStuckBeside("run")).isFalse();
    }

    @Test
    void cancelledWorkStaysWithItsEngineUntilThatLetsGo() {
        rows.claim("work");
        rows.cancel("work");
        assertThat(rows.findLost(List.of("work"))).containsExactly("work");
        assertThat(rows.cancelledHere()).containsExactly("work");
        assertThat(rows.isOurs("work")).isTrue();

        rows.releaseCancelled("work");
        assertThat(rows.isOurs("work")).isFalse();
    }

    @Test
    void abandonedWorkIsQueuedAgain() {
        insert("work", "state, owner, heartbeat", "RUNNING", "two", Instant.EPOCH);
        rows.claim("work");

        assertThat(rows.requeue(new WorkRows.WorkRound("work", 0))).isTrue();
        assertThat(rows.takeOver(Duration.ofSeconds(9))).isEqualTo(1);
        assertThat(rows.isBlockedElsewhere(ITEM, Duration.ofSeconds(9))).isFalse();
    }

    @Test
    void findsTheLatestFailure() {
        Failure failure = new Failure(
                "step", "n1", "", "", "Failed.", "", List.of("n1"), List.of(), List.of(), List.of(), List.of(), "code");
        rows.claim("work");
        rows.end("work", Json.write(new StoredOutcome(Map.of(), Map.of(), failure)));
        rows.close("work");

        StepFailures failures = new StepFailures(jdbc);
        assertThat(failures.findLatest("run"))
                .contains(new StepFailures.FailedStep("run", ITEM.bean(), at(-1), NOW, failure));
        assertThat(failures.findScope("run", Json.treeOf(failure)))
                .map(DecisionScope::step)
                .contains("bean");
    }
}
