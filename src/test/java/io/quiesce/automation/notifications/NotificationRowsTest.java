package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.notifications.NotificationRows.QueuedNotification;
import io.quiesce.record.transcript.TestRows;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Engines share the messages, and no message is lost when an engine dies. */
class NotificationRowsTest {

    private static final NotificationRoute WEBHOOK =
            new NotificationRoute(NotificationChannel.WEBHOOK, List.of("operator"));
    private static final Notification ENDED =
            SampleNotifications.of(NotificationKind.END, NotificationStage.FIRST, "Off");
    private static final Instant NOW = SampleNotifications.THREE.plusSeconds(60);

    private final JdbcClient jdbc = JdbcClient.create(database());
    private final NotificationThreadRows matters = new NotificationThreadRows(jdbc);
    private final NotificationRows rows = new NotificationRows(jdbc);
    private NotificationThread notificationThread;

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @BeforeEach
    void aRunHasEnded() {
        matters.recordEnd("r1", SampleNotifications.THREE);
        notificationThread = matters.findDue(NOW).get(0);
        rows.insert(notificationThread, WEBHOOK, ENDED);
    }

    @Test
    void aRunEndsOnce() {
        matters.recordEnd("r1", NOW);

        assertThat(matters.findDue(NOW)).containsExactly(notificationThread);
    }

    @Test
    void aChildHasNoEndOfItsOwnButWhoHeardOfItHearsOfItsSeries() {
        jdbc.sql(
                        "insert into child_run (parent_id, turn, child_id, variables, started_at) values ('r1', '1', 'child', '{}', now())")
                .update();
        NotificationThread asked = matters.recordOnce(NotificationKind.QUESTION, "task", "child", NOW)
                .orElseThrow();
        rows.insert(asked, new NotificationRoute(NotificationChannel.WEBHOOK, List.of("approver")), ENDED);
        rows.findDue(NOW).forEach(notification -> rows.claim(notification, "east"));

        matters.recordEnd("child", NOW);

        assertThat(matters.findBySubject("child")).isEmpty();
        assertThat(rows.findNotifiedGroups("r1")).containsExactly("approver", "operator");
    }

    @Test
    void onlyOneEngineCountsANotification() {
        assertThat(matters.countNotification(notificationThread, null)).isTrue();
        assertThat(matters.countNotification(notificationThread, null)).isFalse();
    }

    @Test
    void onlyOneEngineSendsAMessage() {
        QueuedNotification notification = rows.findDue(NOW).get(0);

        assertThat(notification.notification()).isEqualTo(ENDED);
        assertThat(rows.claim(notification, "east")).isTrue();
        assertThat(rows.claim(notification, "west")).isFalse();
        assertThat(rows.markSent(notification, "west")).isFalse();
        assertThat(rows.markSent(notification, "east")).isTrue();
        assertThat(rows.findDue(NOW)).isEmpty();
    }

    @Test
    void aMessageOfAnEarlierReleaseIsSent() {
        for (String unknownThen : List.of("\"question\":\"\",", ",\"startedBy\":\"\",\"reason\":\"\"")) {
            assertThat(jdbc.sql("update notice set body = replace(body, ?, '') where position(? in body) > 0")
                            .params(unknownThen, unknownThen)
                            .update())
                    .isOne();
        }

        assertThat(rows.findDue(NOW))
                .extracting(QueuedNotification::notification)
                .containsExactly(ENDED);
    }

    @Test
    void aRestartRequeuesTheNoticesThatTheEngineWasSending() {
        rows.claim(rows.findDue(NOW).get(0), "east");

        assertThat(rows.requeueOwn("west")).isZero();
        assertThat(rows.requeueOwn("east")).isOne();

        assertThat(rows.findDue(NOW)).extracting(QueuedNotification::tries).containsExactly(1);
    }

    @Test
    void anotherEngineSendsItAfterFiveMinutes() {
        rows.claim(rows.findDue(NOW).get(0), "east");
        assertThat(rows.requeueStale()).isZero();

        jdbc.sql("update notice set claimed_at = claimed_at - interval '6' minute")
                .update();

        assertThat(rows.requeueStale()).isOne();
        assertThat(rows.findDue(NOW)).hasSize(1);
    }

    @Test
    void anAllClearWaitsUntilTheFirstNoticeIsSent() {
        QueuedNotification began = rows.findDue(NOW).get(0);
        rows.claim(began, "east");
        rows.insert(
                notificationThread,
                WEBHOOK,
                SampleNotifications.of(NotificationKind.QUESTION, NotificationStage.OVER, "Approve plan"));
        QueuedNotification over = rows.findDue(NOW).get(0);

        assertThat(rows.claim(over, "west")).isFalse();
        rows.markSent(began, "east");
        assertThat(rows.claim(over, "west")).isTrue();
    }

    @Test
    void aFailedNoticeIsRetriedUnlessTheQuestionIsOver() {
        QueuedNotification notification = rows.findDue(NOW).get(0);
        rows.claim(notification, "east");
        rows.postpone(notification, "east", NOW.plusSeconds(10));
        assertThat(rows.findDue(NOW)).isEmpty();
        assertThat(rows.findDue(NOW.plusSeconds(10))).hasSize(1);

        jdbc.sql("update matter set kind = 'QUESTION'").update();
        rows.claim(notification, "east");
        rows.postpone(notification, "east", NOW);

        assertThat(rows.findDue(NOW)).isEmpty();
    }

    @Test
    void aRestartDropsTheFirstNoticeOfAnAnsweredQuestion() {
        sendingWhileTheQuestionIsAnswered();

        rows.requeueOwn("east");

        assertThat(rows.findDue(NOW))
                .extracting(due -> due.notification().stage())
                .containsExactly(NotificationStage.OVER);
    }

    @Test
    void aTakeOverDropsTheFirstNoticeOfAnAnsweredQuestion() {
        sendingWhileTheQuestionIsAnswered();
        jdbc.sql("update notice set claimed_at = claimed_at - interval '6' minute")
                .update();

        rows.requeueStale();

        assertThat(rows.findDue(NOW))
                .extracting(due -> due.notification().stage())
                .containsExactly(NotificationStage.OVER);
    }

    private void sendingWhileTheQuestionIsAnswered() {
        rows.claim(rows.findDue(NOW).get(0), "east");
        jdbc.sql("update matter set kind = 'QUESTION'").update();
        rows.insert(
                notificationThread,
                WEBHOOK,
                SampleNotifications.of(NotificationKind.QUESTION, NotificationStage.OVER, "Approve plan"));
    }
}
