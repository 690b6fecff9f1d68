package io.quiesce.automation.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.notifications.NoticeRows.QueuedNotice;
import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeChannel;
import io.quiesce.automation.notifications.message.NoticeKind;
import io.quiesce.automation.notifications.message.NoticeRoute;
import io.quiesce.automation.notifications.message.NoticeStage;
import io.quiesce.automation.notifications.message.Notices;
import io.quiesce.record.transcript.TestRows;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Engines share the messages, and no message is lost when an engine dies. */
class NoticeRowsTest {

    private static final NoticeRoute WEBHOOK = new NoticeRoute(NoticeChannel.WEBHOOK, List.of("operator"));
    private static final Notice ENDED = Notices.of(NoticeKind.END, NoticeStage.FIRST, "Off");
    private static final Instant NOW = Notices.THREE.plusSeconds(60);

    private final JdbcClient jdbc = JdbcClient.create(database());
    private final MatterRows matters = new MatterRows(jdbc);
    private final NoticeRows rows = new NoticeRows(jdbc);
    private Matter matter;

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @BeforeEach
    void aRunHasEnded() {
        matters.recordEnd("r1", Notices.THREE);
        matter = matters.due(NOW).get(0);
        rows.insert(matter, WEBHOOK, ENDED);
    }

    @Test
    void aRunEndsOnce() {
        matters.recordEnd("r1", NOW);

        assertThat(matters.due(NOW)).containsExactly(matter);
    }

    @Test
    void aChildHasNoEndOfItsOwnButWhoHeardOfItHearsOfItsSeries() {
        jdbc.sql(
                        "insert into child_run (parent_id, turn, child_id, variables, started_at) values ('r1', '1', 'child', '{}', now())")
                .update();
        Matter asked =
                matters.recordOnce(NoticeKind.QUESTION, "task", "child", NOW).orElseThrow();
        rows.insert(asked, new NoticeRoute(NoticeChannel.WEBHOOK, List.of("approver")), ENDED);
        rows.due(NOW).forEach(notice -> rows.claim(notice, "east"));

        matters.recordEnd("child", NOW);

        assertThat(matters.of("child")).isEmpty();
        assertThat(rows.toldGroups("r1")).containsExactly("approver", "operator");
    }

    @Test
    void onlyOneEngineCountsANotification() {
        assertThat(matters.countNotification(matter, null)).isTrue();
        assertThat(matters.countNotification(matter, null)).isFalse();
    }

    @Test
    void onlyOneEngineSendsAMessage() {
        QueuedNotice notice = rows.due(NOW).get(0);

        assertThat(notice.notice()).isEqualTo(ENDED);
        assertThat(rows.claim(notice, "east")).isTrue();
        assertThat(rows.claim(notice, "west")).isFalse();
        assertThat(rows.markSent(notice, "west")).isFalse();
        assertThat(rows.markSent(notice, "east")).isTrue();
        assertThat(rows.due(NOW)).isEmpty();
    }

    @Test
    void aMessageOfAnEarlierReleaseIsSent() {
        for (String unknownThen : List.of("\"question\":\"\",", ",\"startedBy\":\"\",\"reason\":\"\"")) {
            assertThat(jdbc.sql("update notice set body = replace(body, ?, '') where position(? in body) > 0")
                            .params(unknownThen, unknownThen)
                            .update())
                    .isOne();
        }

        assertThat(rows.due(NOW)).extracting(QueuedNotice::notice).containsExactly(ENDED);
    }

    @Test
    void aRestartRequeuesTheNoticesThatTheEngineWasSending() {
        rows.claim(rows.due(NOW).get(0), "east");

        assertThat(rows.takeBack("west")).isZero();
        assertThat(rows.takeBack("east")).isOne();

        assertThat(rows.due(NOW)).extracting(QueuedNotice::tries).containsExactly(1);
    }

    @Test
    void anotherEngineSendsItAfterFiveMinutes() {
        rows.claim(rows.due(NOW).get(0), "east");
        assertThat(rows.takeOver()).isZero();

        jdbc.sql("update notice set claimed_at = claimed_at - interval '6' minute")
                .update();

        assertThat(rows.takeOver()).isOne();
        assertThat(rows.due(NOW)).hasSize(1);
    }

    @Test
    void anAllClearWaitsUntilTheFirstNoticeIsSent() {
        QueuedNotice began = rows.due(NOW).get(0);
        rows.claim(began, "east");
        rows.insert(matter, WEBHOOK, Notices.of(NoticeKind.QUESTION, NoticeStage.OVER, "Approve plan"));
        QueuedNotice over = rows.due(NOW).get(0);

        assertThat(rows.claim(over, "west")).isFalse();
        rows.markSent(began, "east");
        assertThat(rows.claim(over, "west")).isTrue();
    }

    @Test
    void aFailedNoticeIsRetriedUnlessTheQuestionIsOver() {
        QueuedNotice notice = rows.due(NOW).get(0);
        rows.claim(notice, "east");
        rows.putOff(notice, "east", NOW.plusSeconds(10));
        assertThat(rows.due(NOW)).isEmpty();
        assertThat(rows.due(NOW.plusSeconds(10))).hasSize(1);

        jdbc.sql("update matter set kind = 'QUESTION'").update();
        rows.claim(notice, "east");
        rows.putOff(notice, "east", NOW);

        assertThat(rows.due(NOW)).isEmpty();
    }

    @Test
    void aRestartDropsTheFirstNoticeOfAnAnsweredQuestion() {
        sendingWhileTheQuestionIsAnswered();

        rows.takeBack("east");

        assertThat(rows.due(NOW)).extracting(due -> due.notice().stage()).containsExactly(NoticeStage.OVER);
    }

    @Test
    void aTakeOverDropsTheFirstNoticeOfAnAnsweredQuestion() {
        sendingWhileTheQuestionIsAnswered();
        jdbc.sql("update notice set claimed_at = claimed_at - interval '6' minute")
                .update();

        rows.takeOver();

        assertThat(rows.due(NOW)).extracting(due -> due.notice().stage()).containsExactly(NoticeStage.OVER);
    }

    private void sendingWhileTheQuestionIsAnswered() {
        rows.claim(rows.due(NOW).get(0), "east");
        jdbc.sql("update matter set kind = 'QUESTION'").update();
        rows.insert(matter, WEBHOOK, Notices.of(NoticeKind.QUESTION, NoticeStage.OVER, "Approve plan"));
    }
}
