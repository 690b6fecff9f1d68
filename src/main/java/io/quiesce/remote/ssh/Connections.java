package io.quiesce.remote.ssh;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.CommandResult.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import net.schmizz.sshj.connection.channel.direct.Session;

/** Keeps one {@link EndpointPool} per endpoint, connected on demand and closed when idle. Owns the background threads. */
final class Connections implements AutoCloseable {

    private final SshSettings settings;
    private final Consumer<Endpoint> beforeIdleClose;
    private final Runnable atSweep;
    private final ConcurrentHashMap<Endpoint, EndpointPool> pools = new ConcurrentHashMap<>();
    private final ExecutorService background = Executors.newCachedThreadPool(DaemonThreads.named("quiesce-ssh"));
    private final ScheduledExecutorService watch =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("quiesce-ssh-watch"));
    private final Connector connector;
    private final OutputBudget budget = OutputBudget.ofTheHeap();

    /**
     * Opens no connection yet.
     *
     * @param beforeIdleClose called before an idle connection is closed; may still use the connection
     * @param atSweep called at each check for idle connections; must not block
     */
    Connections(SshSettings settings, Consumer<Endpoint> beforeIdleClose, Runnable atSweep) {
        this.settings = settings;
        this.beforeIdleClose = beforeIdleClose;
        this.atSweep = atSweep;
        this.connector = new Connector(settings, this::pool, background, watch);
        long sweep = Math.clamp(settings.idleClose().toMillis() / 3, 50, 10_000);
        watch.scheduleWithFixedDelay(this::sweep, sweep, sweep, TimeUnit.MILLISECONDS);
        watch.scheduleWithFixedDelay(this::cutSilent, 1, 1, TimeUnit.SECONDS);
    }

    /**
     * Sends a command line. Once this method returns, the command counts as sent.
     *
     * @param timeout how long to wait while all channels to this endpoint are in use
     * @param maySend asked just before sending; opening the connection may have taken a long time
     * @throws NotConnectedException if nothing was sent
     * @throws InterruptedException if the thread was interrupted before anything was sent
     */
    Exec send(Endpoint endpoint, ExecRequest request, Duration timeout, BooleanSupplier maySend)
            throws NotConnectedException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        EndpointPool pool = pool(endpoint);
        Session session = pool.open(timeout);
        if (!maySend.getAsBoolean()) {
            Exec.giveBack(pool, session, background);
            throw new NotConnectedException(
                    Reason.BROKEN,
                    "%s: not sent, since this server stalled or cannot reach its database".formatted(endpoint),
                    null);
        }
        return new Exec(pool, session, request, budget, background);
    }

    Connector connector() {
        return connector;
    }

    <T> Future<T> inBackground(Callable<T> work) {
        return background.submit(work);
    }

    private EndpointPool pool(Endpoint endpoint) {
        return pools.computeIfAbsent(endpoint, e -> new EndpointPool(e, connector));
    }

    private void cutSilent() {
        pools.values().forEach(pool -> pool.cutIfSilent(settings.keepAliveTimeout()));
    }

    private void sweep() {
        atSweep.run();
        List<EndpointPool> idle = pools.values().stream()
                .filter(pool -> pool.isIdle(settings.idleClose()))
                .toList();
        for (EndpointPool pool : idle) {
            background.execute(() -> {
                if (pool.isOpen()) {
                    beforeIdleClose.accept(pool.endpoint());
                }
                pool.closeIfIdle(settings.idleClose());
            });
        }
    }

    @Override
    public void close() {
        pools.values().forEach(EndpointPool::close);
        background.shutdown();
        try {
            if (!background.awaitTermination(SshSettings.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                background.shutdownNow();
            }
        } catch (InterruptedException e) {
            background.shutdownNow();
            Thread.currentThread().interrupt();
        }
        watch.shutdownNow();
    }
}
