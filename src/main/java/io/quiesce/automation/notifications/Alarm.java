package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.AlarmRows.OpenAlarm;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;

/**
 * Immediately alerts every group that has an address, even groups that may not answer. A cluster has at most one open
 * alarm. All of its messages have the same subject, so that Alertmanager shows one alert until the alarm is resolved.
 * Uses the caller's transaction. {@link Delivery} sends the messages shortly afterwards.
 */
@Component
public final class Alarm {

    private final NotificationThreadRows threads;
    private final AlarmRows alarms;
    private final Outbox outbox;
    private final Receivers receivers;
    private final HomeAddress home;
    private final NotificationSettings settings;
    private final Clock clock;

    Alarm(
            NotificationThreadRows threads,
            AlarmRows alarms,
            Outbox outbox,
            Receivers receivers,
            HomeAddress home,
            NotificationSettings settings,
            Clock clock) {
        this.threads = threads;
        this.alarms = alarms;
        this.outbox = outbox;
        this.receivers = receivers;
        this.home = home;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Opens the cluster's alarm, or adds a message to the open one.
     *
     * @param key identifies the message, which is sent only once; at most 58 characters
     * @param run the id of the run that the message is about, whose end resolves the alarm; empty if there is none
     * @return false if a message with this key was sent before
     */
    public boolean raise(String key, String run, String cluster, String what, String detail) {
        Instant now = Instant.now(clock);
        Optional<NotificationThread> thread = threads.recordOnce(NotificationKind.ALARM, "alarm-" + key, run, now);
        if (thread.isEmpty()) {
            return false;
        }
        alarms.expire(cluster, now.minus(WebhookForm.ALARM_LIFETIME), now);
        Optional<OpenAlarm> open = alarms.findOpen(cluster);
        alarms.add(cluster, thread.get());
        Notification first = Notification.announcement(
                NotificationKind.ALARM, run, thread.get().subject(), cluster, what, detail, now, link(run));
        Notification notification = open.map(
                        alarm -> first.following(alarm.subject(), alarm.since(), NotificationStage.AGAIN))
                .orElse(first);
        outbox.queue(thread.get(), groups(), notification);
        return true;
    }

    /**
     * Queues a notification to all groups, once per key, without opening an alarm. The parameters are those of {@link
     * #raise}.
     */
    public void inform(String key, String run, String cluster, String what, String detail) {
        Instant now = Instant.now(clock);
        threads.recordOnce(NotificationKind.MESSAGE, "info-" + key, run, now).ifPresent(thread -> {
            Notification notification = Notification.announcement(
                    NotificationKind.MESSAGE, run, thread.subject(), cluster, what, detail, now, link(run));
            outbox.queue(thread, groups(), notification);
        });
    }

    /** Resolves the cluster's alarm and tells all groups. Does nothing if no alarm is open. */
    public void resolve(String cluster, String what, String detail) {
        alarms.findOpen(cluster).ifPresent(alarm -> close(alarm, what, detail, Set.of(NotificationChannel.values())));
    }

    /**
     * Resolves the alarms whose run has ended. Sends no mail, because the end of a run has a notification of its own.
     */
    void resolveEnded() {
        for (String cluster : alarms.findClustersWithEndedRun()) {
            alarms.findOpen(cluster)
                    .ifPresent(alarm ->
                            close(alarm, "The shutdown run has ended", "", Set.of(NotificationChannel.WEBHOOK)));
        }
    }

    private void close(OpenAlarm alarm, String what, String detail, Set<NotificationChannel> channels) {
        Instant now = Instant.now(clock);
        if (!alarms.close(alarm.cluster(), now)) {
            return;
        }
        String key = "alarm-" + UUID.randomUUID();
        NotificationThread thread = threads.recordOnce(NotificationKind.ALARM, key, alarm.run(), now)
                .orElseThrow();
        alarms.addClosed(alarm.cluster(), thread);
        Notification notification = Notification.announcement(
                        NotificationKind.ALARM, alarm.run(), key, alarm.cluster(), what, detail, now, link(alarm.run()))
                .following(alarm.subject(), alarm.since(), NotificationStage.OVER);
        receivers.routes(groups()).stream()
                .filter(route -> channels.contains(route.channel()))
                .forEach(route -> outbox.queue(thread, route, notification));
    }

    private Set<String> groups() {
        return settings.groups().keySet();
    }

    private String link(String run) {
        return run.isEmpty() ? home.frontPageUrl() : home.runUrl(run);
    }
}
