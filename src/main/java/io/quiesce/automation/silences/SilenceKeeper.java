package io.quiesce.automation.silences;

import io.quiesce.automation.notifications.DeliveryFailedException;
import io.quiesce.automation.notifications.HomeAddress;
import io.quiesce.automation.notifications.JsonServer;
import io.quiesce.automation.notifications.NotificationSettingsException;
import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Brings Alertmanager in line with the stored silences. Every engine does so, on a thread of its own. */
@Component
final class SilenceKeeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SilenceKeeper.class);
    private static final Duration MIN_LIFETIME = Duration.ofSeconds(10);

    private final Optional<Alertmanager> alertmanager;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("silences"));
    private final AtomicReference<Future<?>> lastPass = new AtomicReference<>(CompletableFuture.completedFuture(null));
    private final SilenceSettings settings;
    private final SilenceRows rows;
    private final ClusterLocks locks;
    private final SeenNodes seen;
    private final Inventory inventory;
    private final Transcript transcript;
    private final HomeAddress home;
    private final Clock clock;
    private final ClusterStatus status;

    SilenceKeeper(
            SilenceSettings settings,
            SilenceRows rows,
            ClusterLocks locks,
            SeenNodes seen,
            Inventory inventory,
            Transcript transcript,
            HomeAddress home,
            Clock clock,
            ClusterStatus status) {
        this.settings = settings;
        this.rows = rows;
        this.locks = locks;
        this.seen = seen;
        this.inventory = inventory;
        this.transcript = transcript;
        this.home = home;
        this.clock = clock;
        this.alertmanager = connect(settings);
        this.status = status;
    }

    private static Optional<Alertmanager> connect(SilenceSettings settings) {
        Optional<JsonServer> server = JsonServer.fromUrl(settings.url());
        List<String> faults = new ArrayList<>();
        if (server.isEmpty() && !settings.url().isBlank()) {
            faults.add("quiesce.silences.url is not a URL, expected one such as http://alertmanager.example.org:9093");
        }
        Map.of("lasts", settings.lasts(), "after-shutdown", settings.afterShutdown())
                .forEach((name, time) -> {
                    if (time.compareTo(MIN_LIFETIME) < 0) {
                        faults.add("quiesce.silences.%s is %s, expected 10s or more".formatted(name, time));
                    }
                });
        if (!faults.isEmpty()) {
            throw new NotificationSettingsException(faults);
        }
        return server.map(Alertmanager::new);
    }

    boolean isOn() {
        return alertmanager.isPresent();
    }

    @Scheduled(fixedDelay = 2, timeUnit = TimeUnit.SECONDS)
    void poll() {
        if (isOn() && Objects.requireNonNull(lastPass.get()).isDone()) {
            lastPass.set(startReconciling());
        }
    }

    Future<?> startReconciling() {
        return thread.submit(() -> {
            try {
                alertmanager.ifPresent(this::reconcile);
            } catch (RuntimeException failed) {
                if (DatabaseTrouble.explain(failed).isEmpty()) {
                    log.warn("the silences could not be updated", failed);
                }
            }
        });
    }

    private void reconcile(Alertmanager server) {
        List<Silence> all = rows.findAll();
        Set<String> waiting = all.isEmpty() ? Set.of() : rows.findWaitingRuns();
        Map<String, Set<String>> shutDown = new HashMap<>();
        for (Silence silence : all) {
            // read the lock first, because a run marks a node as shut down before it releases the lock
            Optional<ClusterLock> run = runOf(silence);
            boolean isShutDown = (run.isEmpty()
                            ? seen.findShutDown(silence.cluster())
                            : shutDown.computeIfAbsent(silence.cluster(), seen::findShutDown))
                    .contains(silence.node());
            Silence.Run state = run.map(lock -> waiting.contains(lock.runId()) ? Silence.Run.WAITS : Silence.Run.WORKS)
                    .orElse(Silence.Run.IS_OVER);
            Silence.Next next = silence.next(state, isShutDown, clock.instant(), settings.lasts());
            try {
                if (next != Silence.Next.LEAVE && rows.claim(silence)) {
                    apply(server, next, silence, run);
                }
            } catch (DeliveryFailedException failed) {
                if (rows.noteFailure(silence.runId())) {
                    transcript.note(
                            silence.runId(),
                            "The silences in Alertmanager could not be updated: %s. The run continues, and Quiesce keeps trying."
                                    .formatted(failed.reason()));
                }
            }
        }
        all.stream().filter(Silence::isLong).map(Silence::cluster).distinct().forEach(this::keepStateFresh);
    }

    /** A node may boot by itself when the power returns. Its silence ends only once a probe has seen it up. */
    private void keepStateFresh(String cluster) {
        Instant oldest = clock.instant().minus(settings.lasts());
        boolean isFresh = status.findLatest(cluster)
                .filter(state -> state.checkedAt().isAfter(oldest))
                .isPresent();
        if (!isFresh
                && inventory.cluster(cluster).isPresent()
                && locks.findByCluster(cluster).isEmpty()
                && !status.isBeingChecked(cluster)) {
            status.request(cluster, Starter.QUIESCE);
        }
    }

    /** After a shutdown, the silence passes to the run that holds the lock when the node comes up. */
    private Optional<ClusterLock> runOf(Silence silence) {
        return locks.findHeldByRun(silence.runId())
                .or(() -> locks.findByCluster(silence.cluster()).filter(any -> silence.isLong()))
                .filter(lock -> locks.runExists(lock.runId()));
    }

    private void apply(Alertmanager server, Silence.Next next, Silence silence, Optional<ClusterLock> run)
            throws DeliveryFailedException {
        Instant now = clock.instant();
        Map<String, String> matchers = inventory
                .cluster(silence.cluster())
                .flatMap(cluster -> cluster.node(silence.node()))
                .map(Node::silence)
                .orElse(Map.of());
        if (next == Silence.Next.END || matchers.isEmpty()) {
            if (now.isBefore(silence.endsAt())) {
                server.expire(silence.id(), now);
            }
            rows.remove(silence);
            return;
        }
        boolean isLong = next == Silence.Next.LAST_UNTIL_RESTART;
        String runId = run.map(ClusterLock::runId).orElse(silence.runId());
        Instant until = now.plus(isLong ? settings.afterShutdown() : settings.lasts());
        String comment = "%s of %s is %s. Run: %s"
                .formatted(
                        silence.node(),
                        silence.cluster(),
                        isLong ? "shut down" : "out of service",
                        home.isSet() ? home.runUrl(runId) : runId);
        rows.save(silence, runId, server.silence(silence.id(), matchers, comment, now, until), until, isLong);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
