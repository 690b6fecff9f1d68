package io.quiesce.automation.notifications;

import io.quiesce.core.basics.Notifier;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.lock.ClusterRules;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/** Notifies groups, once, of a question or of news that belongs to no run. Uses the caller's transaction. */
@Component
public final class GroupNotifier implements Notifier {

    private final NotificationThreadRows rows;
    private final NotificationThreads threads;
    private final Outbox outbox;
    private final Receivers receivers;
    private final HomeAddress home;
    private final ClusterRules rules;
    private final Clock clock;

    GroupNotifier(
            NotificationThreadRows rows,
            NotificationThreads threads,
            Outbox outbox,
            Receivers receivers,
            HomeAddress home,
            ClusterRules rules,
            Clock clock) {
        this.rows = rows;
        this.threads = threads;
        this.outbox = outbox;
        this.receivers = receivers;
        this.home = home;
        this.rules = rules;
        this.clock = clock;
    }

    /** Whether the group has an address. */
    public boolean reaches(String group) {
        return !receivers.routes(List.of(group)).isEmpty();
    }

    /**
     * Queues the message. {@link Delivery} sends it shortly afterwards.
     *
     * @param subject the unique key of the question, at most 64 characters
     * @param group the group that may answer, unless the clusters name groups of their own
     * @param question one sentence that does not name the cluster
     * @param page the page on which people answer, such as {@code runs}
     */
    public void ask(String subject, String group, List<String> clusters, String question, String detail, String page) {
        Instant now = Instant.now(clock);
        NotificationThread thread = rows.recordAppeal(subject, now);
        List<String> ofClusters = clusters.stream()
                .flatMap(cluster -> rules.find(cluster).groupsOf(ClusterRight.ANSWER).stream())
                .distinct()
                .toList();
        List<String> mayAnswer = ofClusters.isEmpty() ? List.of(group) : ofClusters;
        Notification notification = Notification.standaloneQuestion(
                subject, String.join(", ", clusters), question, detail, mayAnswer, now, home.pageUrl(page));
        outbox.queue(thread, receivers.toAsk(ofClusters, List.of(group)), notification);
    }

    /** Queues a message for those of the groups that have an address. Each subject is sent only once. */
    @Override
    public void notifyOnce(String subject, List<String> groups, String what, String detail, String page) {
        if (groups.stream().anyMatch(this::reaches)) {
            Instant now = Instant.now(clock);
            Notification notification = Notification.announcement(
                    NotificationKind.MESSAGE, "", subject, "", what, detail, now, home.pageUrl(page));
            rows.recordOnce(NotificationKind.MESSAGE, subject, "", now)
                    .ifPresent(thread -> outbox.queue(thread, groups, notification));
        }
    }

    /** Closes a question that no longer needs an answer. */
    public void close(String subject, String how) {
        rows.findBySubject(subject).ifPresent(thread -> threads.close(thread, how, Instant.now(clock)));
    }
}
