package io.quiesce.record.audit;

import io.quiesce.core.basics.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * The file of JSON lines for a SIEM. A thread of its own writes it, so that a full or hanging disk delays no command.
 * Up to 10,000 lines wait in memory. Further lines are dropped, and their count is logged once the queue is empty.
 * Thread-safe.
 */
@Component
public final class SiemLog implements AutoCloseable {

    private static final long MAX_FILE_BYTES = 50_000_000;
    private static final int FULL_FILES_KEPT = 9;
    private static final int MAX_WAITING_LINES = 10_000;

    private static final Logger log = LoggerFactory.getLogger(SiemLog.class);

    private final boolean isOn;
    private final RotatingFile file;
    private final AtomicLong dropped = new AtomicLong();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING_LINES),
            DaemonThreads.named("audit-file"),
            (line, full) -> dropped.incrementAndGet());

    SiemLog(AuditSettings settings) {
        this.isOn = !settings.file().isBlank();
        this.file = new RotatingFile(Path.of(settings.file()), MAX_FILE_BYTES, FULL_FILES_KEPT);
    }

    /** Queues one line, which has no line break. Never waits and never throws. */
    public void write(String jsonLine) {
        if (isOn) {
            writer.execute(() -> appendWithRetries(jsonLine));
        }
    }

    private void appendWithRetries(String line) {
        try {
            boolean written = append(line, true);
            while (!written && !closing.await(1, TimeUnit.SECONDS)) {
                written = append(line, false);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        long missing = writer.getQueue().isEmpty() ? dropped.getAndSet(0) : 0;
        if (missing > 0) {
            log.warn("{} lacks {} events, because too many were waiting. The database has them.", file.path(), missing);
        }
    }

    private boolean append(String line, boolean isFirstTry) {
        try {
            file.append(line);
            return true;
        } catch (IOException failed) {
            if (isFirstTry && closing.getCount() > 0) {
                log.warn("Events wait, because quiesce.audit.file {} cannot be written: {}", file.path(), "" + failed);
            }
            return false;
        }
    }

    /** Waits up to three seconds for the queued lines to be written. */
    @Override
    public void close() {
        closing.countDown();
        writer.shutdown();
        try {
            writer.awaitTermination(3, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
