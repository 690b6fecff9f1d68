package io.quiesce.notices;

import io.quiesce.notices.NoticeRows.Waiting;
import io.quiesce.notices.Way.Means;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.DatabaseTrouble;
import io.quiesce.work.WorkSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sends the queued notices on background threads. Each receiver gets one message at a time, on a separate thread. A
 * receiver that hangs therefore delays no other receiver.
 */
@Component
final class Delivery implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(Delivery.class);

    /** With the default pauses, these tries take about a day. */
    private static final int MOST_TRIES = 30;

    private static final Duration FAREWELL = Duration.ofSeconds(3);

    private final Matters matters;
    private final NoticeRows rows;
    private final Receivers receivers;
    private final Mails mails;
    private final Transcript transcript;
    private final NoticeSettings settings;
    private final String engine;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "notices");
        thread.setDaemon(true);
        return thread;
    });

    /** The receivers to which a thread is sending. An empty value stands for the mail server. */
    private final Set<Optional<Webhook>> busy = ConcurrentHashMap.newKeySet();

    private volatile boolean ready;
    private boolean begun;

    Delivery(
            Matters matters,
            NoticeRows rows,
            Receivers receivers,
            Mails mails,
            Transcript transcript,
            NoticeSettings settings,
            WorkSettings work,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.matters = matters;
        this.rows = rows;
        this.receivers = receivers;
        this.mails = mails;
        this.transcript = transcript;
        this.settings = settings;
        this.engine = work.engine();
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    @EventListener(ApplicationReadyEvent.class)
    void ready() {
        ready = settings.isOn();
    }

    @Scheduled(fixedDelay = 1000)
    void look() {
        if (!ready) {
            return;
        }
        try {
            if (!begun) {
                rows.takeBack(engine);
                begun = true;
            }
            matters.look();
            rows.takeOver();
            Map<Optional<Webhook>, List<Waiting>> due = rows.due(Instant.now(clock)).stream()
                    .collect(Collectors.groupingBy(
                            notice -> receivers.webhook(notice.way()), LinkedHashMap::new, Collectors.toList()));
            due.forEach(this::begin);
        } catch (RuntimeException e) {
            // the class Work already logs a database outage, once
            if (DatabaseTrouble.of(e).isEmpty()) {
                log.warn("looking after notices failed and is tried again: {}", e.toString());
            }
        }
    }

    private void begin(Optional<Webhook> receiver, List<Waiting> notices) {
        if (!busy.add(receiver)) {
            return;
        }
        try {
            threads.execute(() -> {
                try {
                    deliver(notices);
                } finally {
                    busy.remove(receiver);
                }
            });
        } catch (RejectedExecutionException closing) {
            busy.remove(receiver);
        }
    }

    /** Sends in order until one notice fails. The rest would fail too, and wait for the next {@link #look}. */
    private void deliver(List<Waiting> notices) {
        try {
            for (Waiting notice : notices) {
                if (rows.claim(notice, engine) && !deliver(notice)) {
                    return;
                }
            }
        } catch (RuntimeException e) {
            log.warn("what became of a notice could not be kept: {}", e.toString());
        }
    }

    private boolean deliver(Waiting notice) {
        String told = Wording.ended(Wording.sentence(notice.notice()));
        try {
            String to = send(
                    notice.way(),
                    notice.notice(),
                    "notice-%d-%s".formatted(notice.no(), notice.notice().subject()));
            transaction.executeWithoutResult(status -> {
                if (rows.sent(notice, engine)) {
                    note(notice, "Told %s%s: %s".formatted(notice.way(), to, told));
                }
            });
            return true;
        } catch (NotDelivered e) {
            failed(notice, told, e.why());
            return false;
        }
    }

    private void failed(Waiting notice, String told, String why) {
        int tries = notice.tries() + 1;
        Duration pause = pause(settings.backOff(), tries);
        log.warn("run {}: {} could not be told: {}", notice.notice().run(), notice.way(), why);
        transaction.executeWithoutResult(status -> {
            if (tries >= MOST_TRIES) {
                rows.giveUp(notice, engine);
            } else if (!rows.putOff(notice, engine, Instant.now(clock).plus(pause))) {
                return;
            }
            note(notice, "Could not tell %s: %s Try %d failed: %s.".formatted(notice.way(), told, tries, why));
        });
    }

    /** Adds a note to the run's transcript. Some notices, such as alarms, may have no run. */
    private void note(Waiting notice, String text) {
        if (!notice.notice().run().isEmpty()) {
            transcript.note(notice.notice().run(), text);
        }
    }

    /** Runs the task on a delivery thread, where it may block while waiting for a server. */
    void execute(Runnable task) {
        threads.execute(task);
    }

    /** Returns the pause after this number of tries. The last pause of the list repeats. */
    static Duration pause(List<Duration> pauses, int tries) {
        return pauses.get(Math.min(tries, pauses.size()) - 1);
    }

    /**
     * Sends one message now, on the caller's thread.
     *
     * @return the mail addresses in brackets, for the transcript; empty for a webhook, whose address is secret
     */
    String send(Way way, Notice notice, String id) throws NotDelivered {
        if (way.means() == Means.WEBHOOK) {
            Webhook webhook =
                    receivers.webhook(way).orElseThrow(() -> new NotDelivered("no webhook is set for them any more"));
            webhook.take(webhook.form().body(notice), settings.answerWithin());
            return "";
        }
        List<String> addresses = receivers.mail(way.groups());
        List<String> refused = mails.send(notice, addresses, id);
        String taken = String.join(
                ", ", addresses.stream().filter(each -> !refused.contains(each)).toList());
        return refused.isEmpty()
                ? " (%s)".formatted(taken)
                : " (%s; the mail server refused %s)".formatted(taken, String.join(", ", refused));
    }

    @Override
    public void destroy() throws InterruptedException {
        ready = false;
        threads.shutdownNow();
        if (!threads.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS)) {
            log.debug("a notice is still being sent; the next start sends it again");
        }
    }
}
