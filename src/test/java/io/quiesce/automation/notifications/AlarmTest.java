package io.quiesce.automation.notifications;

import static io.quiesce.automation.notifications.message.Notices.THREE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.automation.notifications.NoticeRows.QueuedNotice;
import io.quiesce.automation.notifications.channels.HomeAddress;
import io.quiesce.automation.notifications.channels.Receivers;
import io.quiesce.automation.notifications.channels.ReceiversTest;
import io.quiesce.automation.notifications.message.NoticeChannel;
import io.quiesce.automation.notifications.message.NoticeStage;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.TranscriptsInMemory;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class AlarmTest {

    private static final Map<String, String> SETTINGS = Map.of(
            "quiesce.notices.from", "quiesce@example.org",
            "quiesce.notices.groups.operator.mail", "olga@example.org",
            "quiesce.notices.groups.operator.webhook", "https://alerts.example.org/");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final NoticeRows rows = new NoticeRows(jdbc);

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void theMessagesOfOneAlarmShareItsSubject() {
        atHour(0).raise("a", "", "east", "Cannot begin", "");
        atHour(1).raise("b", "r1", "east", "Begins", "");
        atHour(1).raise("c", "", "west", "Cannot begin", "");
        atHour(2).resolve("east", "Back", "");
        atHour(2).resolve("east", "Back", "");
        atHour(3).raise("d", "", "east", "Cannot begin", "");

        assertThat(waiting(NoticeChannel.MAIL))
                .extracting(queued -> queued.notice().subject(), queued -> queued.notice()
                        .stage())
                .containsExactly(
                        tuple("alarm-a", NoticeStage.FIRST),
                        tuple("alarm-a", NoticeStage.AGAIN),
                        tuple("alarm-c", NoticeStage.FIRST),
                        tuple("alarm-a", NoticeStage.OVER),
                        tuple("alarm-d", NoticeStage.FIRST));
    }

    @Test
    void anAlarmThatNobodyResolvedIsNotContinuedDaysLater() {
        atHour(0).raise("a", "", "east", "Cannot begin", "");

        atHour(48).raise("b", "", "east", "Cannot begin", "");

        assertThat(waiting(NoticeChannel.MAIL))
                .extracting(queued -> queued.notice().subject())
                .containsExactly("alarm-a", "alarm-b");
    }

    @Test
    void noLateCallFiresAResolvedAlertAgain() {
        atHour(0).raise("a", "", "east", "Cannot begin", "");
        atHour(0).raise("b", "r1", "east", "Begins", "");
        QueuedNotice inFlight = waiting(NoticeChannel.WEBHOOK).get(0);
        rows.claim(inFlight, "one");

        atHour(1).resolve("east", "Back", "");

        QueuedNotice over = waiting(NoticeChannel.WEBHOOK).get(0);
        assertThat(rows.claim(over, "two")).as("overtaking").isFalse();
        rows.putOff(inFlight, "one", THREE);
        assertThat(waiting(NoticeChannel.WEBHOOK)).containsExactly(over);
        assertThat(over.notice().stage()).isEqualTo(NoticeStage.OVER);
    }

    private List<QueuedNotice> waiting(NoticeChannel channel) {
        return rows.due(THREE.plus(Duration.ofDays(7))).stream()
                .filter(queued -> queued.route().channel() == channel)
                .toList();
    }

    private Alarm atHour(int hour) {
        Clock clock = Clock.fixed(THREE.plus(Duration.ofHours(hour)), ZoneOffset.UTC);
        Receivers receivers = ReceiversTest.receivers(SETTINGS);
        Outbox outbox = new Outbox(
                rows,
                receivers,
                TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), clock));
        return new Alarm(
                new MatterRows(jdbc),
                new AlarmRows(jdbc),
                outbox,
                receivers,
                new HomeAddress(""),
                ReceiversTest.settings(SETTINGS),
                clock);
    }
}
