package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotificationStoresTest extends StoreFixture {

    private final NotificationThreadRows threads = new NotificationThreadRows(jdbc);

    @Test
    void followsAQuestionUntilItIsAnswered() {
        createEngineTables();
        openTask();
        threads.recordNew(NOW);

        NotificationThread thread = new NotificationThread(1, "run", NotificationKind.QUESTION, "task", at(-5), 0);
        assertThat(threads.findDue(NOW)).containsExactly(thread);
        assertThat(threads.findQuestion("task")).contains(new NotificationThreadRows.UnansweredTask("Ask", "olga"));
        assertThat(threads.candidateGroups("task")).containsExactly("operator");

        jdbc.sql("delete from ACT_RU_TASK").update();
        insert("decision", "task_id", "task");

        assertThat(threads.findResolved()).containsExactly(thread);
        assertThat(threads.findAnswer("task")).contains("person answered: choice");
        assertThat(threads.countNotification(thread, at(9))).isTrue();
        assertThat(threads.close(thread, NOW)).isTrue();
    }

    @Test
    void findsIncidentsStuckCleanUpsAndEnds() {
        createEngineTables();
        insert("ACT_RU_INCIDENT", "ID_, PROC_INST_ID_, INCIDENT_TIMESTAMP_", "incident", "run", at(-2));
        insert("work", "state, problem, created_at", "STUCK", "full", at(-1));
        threads.recordNew(NOW);
        threads.recordEnd("ended", NOW);

        assertThat(threads.findDue(NOW))
                .containsExactly(
                        new NotificationThread(1, "run", NotificationKind.STUCK, "incident", at(-2), 0),
                        new NotificationThread(2, "root_id", NotificationKind.STUCK, "id", at(-1), 0),
                        new NotificationThread(3, "ended", NotificationKind.END, "ended", NOW, 0));
        assertThat(threads.findStuckCause("id"))
                .contains(new NotificationThreadRows.StuckCause(Optional.empty(), "Cleaning up", "full"));
    }

    @Test
    void aFailedWebhookCountsAsCalled() {
        NotificationRows queue = new NotificationRows(jdbc);
        NotificationThread thread = threads.recordAppeal("subject", NOW);
        queue.insert(
                thread,
                NotificationRoute.of(NotificationChannel.WEBHOOK, List.of("operator")),
                SampleNotifications.question());
        queue.insert(
                thread,
                NotificationRoute.of(NotificationChannel.MAIL, List.of("approver")),
                SampleNotifications.question());
        var call = queue.findDue(at(99)).get(0);
        queue.claim(call, "one");
        queue.giveUp(call, "one");
        queue.dropWaiting(thread);

        assertThat(queue.findCalledGroups(thread)).containsExactly("operator");
        assertThat(queue.findLatest(thread)).contains(SampleNotifications.question());
        assertThat(TestRows.texts(jdbc, "select state from notice")).containsExactly("DROPPED", "DROPPED");
    }

    @Test
    void readsAnAlarmWhoseRunHasEnded() {
        AlarmRows alarms = new AlarmRows(jdbc);
        alarms.add(
                "east",
                threads.recordOnce(NotificationKind.ALARM, "first", "run", NOW).orElseThrow());

        assertThat(alarms.findOpen("east")).contains(new AlarmRows.OpenAlarm("east", "first", NOW, "run"));
        assertThat(alarms.findClustersWithEndedRun()).containsExactly("east");
    }
}
