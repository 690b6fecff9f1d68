package io.quiesce.automation.notifications;

import static io.quiesce.automation.notifications.SampleNotifications.THREE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.automation.notifications.NotificationRows.QueuedNotification;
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
    private final NotificationRows rows = new NotificationRows(jdbc);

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

        assertThat(waiting(NotificationChannel.MAIL))
                .extracting(
                        queued -> queued.notification().subject(),
                        queued -> queued.notification().stage())
                .containsExactly(
                        tuple("alarm-a", NotificationStage.FIRST),
                        tuple("alarm-a", NotificationStage.AGAIN),
                        tuple("alarm-c", NotificationStage.FIRST),
                        tuple("alarm-a", NotificationStage.OVER),
                        tuple("alarm-d", NotificationStage.FIRST));
    }

    @Test
    void anAlarmThatNobodyResolvedIsNotContinuedDaysLater() {
        atHour(0).raise("a", "", "east", "Cannot begin", "");

        atHour(48).raise("b", "", "east", "Cannot begin", "");

        assertThat(waiting(NotificationChannel.MAIL))
                .extracting(queued -> queued.notification().subject())
                .containsExactly("alarm-a", "alarm-b");
    }

    @Test
    void noLateCallFiresAResolvedAlertAgain() {
        atHour(0).raise("a", "", "east", "Cannot begin", "");
        atHour(0).raise("b", "r1", "east", "Begins", "");
        QueuedNotification inFlight = waiting(NotificationChannel.WEBHOOK).get(0);
        rows.claim(inFlight, "one");

        atHour(1).resolve("east", "Back", "");

        QueuedNotification over = waiting(NotificationChannel.WEBHOOK).get(0);
        assertThat(rows.claim(over, "two")).as("overtaking").isFalse();
        rows.postpone(inFlight, "one", THREE);
        assertThat(waiting(NotificationChannel.WEBHOOK)).containsExactly(over);
        assertThat(over.notification().stage()).isEqualTo(NotificationStage.OVER);
    }

    private List<QueuedNotification> waiting(NotificationChannel channel) {
        return rows.findDue(THREE.plus(Duration.ofDays(7))).stream()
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
                new NotificationThreadRows(jdbc),
                new AlarmRows(jdbc),
                outbox,
                receivers,
                new HomeAddress(""),
                ReceiversTest.settings(SETTINGS),
                clock);
    }
}
