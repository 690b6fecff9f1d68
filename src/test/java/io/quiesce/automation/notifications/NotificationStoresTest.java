package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.notifications.message.NoticeChannel;
import io.quiesce.automation.notifications.message.NoticeKind;
import io.quiesce.automation.notifications.message.NoticeRoute;
import io.quiesce.automation.notifications.message.Notices;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NotificationStoresTest extends StoreFixture {

    private final MatterRows threads = new MatterRows(jdbc);

    @Test
    void followsAQuestionUntilItIsAnswered() {
        createEngineTables();
        openTask();
        threads.recordNew(NOW);

        Matter thread = new Matter(1, "run", NoticeKind.QUESTION, "task", at(-5), 0);
        assertThat(threads.due(NOW)).containsExactly(thread);
        assertThat(threads.question("task")).contains(new MatterRows.UnansweredTask("Ask", "olga"));
        assertThat(threads.candidateGroups("task")).containsExactly("operator");

        jdbc.sql("delete from ACT_RU_TASK").update();
        insert("decision", "task_id", "task");

        assertThat(threads.gone()).containsExactly(thread);
        assertThat(threads.answer("task")).contains("person answered: choice");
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

        assertThat(threads.due(NOW))
                .containsExactly(
                        new Matter(1, "run", NoticeKind.STUCK, "incident", at(-2), 0),
                        new Matter(2, "root_id", NoticeKind.STUCK, "id", at(-1), 0),
                        new Matter(3, "ended", NoticeKind.END, "ended", NOW, 0));
        assertThat(threads.stuckCause("id"))
                .contains(new MatterRows.StuckCause(Optional.empty(), "Cleaning up", "full"));
    }

    @Test
    void aFailedWebhookCountsAsCalled() {
        NoticeRows queue = new NoticeRows(jdbc);
        Matter thread = threads.recordAppeal("subject", NOW);
        queue.insert(thread, NoticeRoute.of(NoticeChannel.WEBHOOK, List.of("operator")), Notices.question());
        queue.insert(thread, NoticeRoute.of(NoticeChannel.MAIL, List.of("approver")), Notices.question());
        var call = queue.due(at(99)).get(0);
        queue.claim(call, "one");
        queue.giveUp(call, "one");
        queue.dropWaiting(thread);

        assertThat(queue.calledGroups(thread)).containsExactly("operator");
        assertThat(queue.last(thread)).contains(Notices.question());
        assertThat(TestRows.texts(jdbc, "select state from notice")).containsExactly("DROPPED", "DROPPED");
    }

    @Test
    void readsAnAlarmWhoseRunHasEnded() {
        AlarmRows alarms = new AlarmRows(jdbc);
        alarms.add(
                "east",
                threads.recordOnce(NoticeKind.ALARM, "first", "run", NOW).orElseThrow());

        assertThat(alarms.open("east")).contains(new AlarmRows.OpenAlarm("east", "first", NOW, "run"));
        assertThat(alarms.clustersWithEndedRun()).containsExactly("east");
    }
}
