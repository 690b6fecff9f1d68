package io.quiesce.remote.ssh;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.inventory.KeyWarnings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the keys again and again, since certificates expire and files get repaired. Logs new faults. Thread-safe. */
public final class KeyWatch implements KeyWarnings, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KeyWatch.class);

    /** A thread of its own, because a passphrase or an agent may be slow. */
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("keys"));

    private final Supplier<List<KeyFault>> faults;
    private volatile List<String> sentences = List.of();

    /** Begins the first reading at once. */
    public KeyWatch(Supplier<List<KeyFault>> faults, Duration pause) {
        this.faults = faults;
        timer.scheduleWithFixedDelay(this::read, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    public void readSoon() {
        timer.execute(this::read);
    }

    @Override
    public List<String> sentences() {
        return sentences;
    }

    /** Never throws, since a scheduled task that throws is not run again. */
    private void read() {
        try {
            List<String> found =
                    faults.get().stream().map(KeyFault::sentences).distinct().toList();
            if (!timer.isShutdown()) {
                found.stream().filter(one -> !sentences.contains(one)).forEach(one -> log.warn("{}", one));
                sentences = found;
            }
        } catch (RuntimeException failed) {
            log.warn("reading the SSH keys failed and is tried again", failed);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
