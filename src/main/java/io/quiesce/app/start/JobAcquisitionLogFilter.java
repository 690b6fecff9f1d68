package io.quiesce.app.start;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs the engine's failure to acquire jobs at most once a minute. The engine tries four times a second, and logs a
 * hundred lines each time while the database is unavailable. That flood is harmful when the disk is full.
 */
final class JobAcquisitionLogFilter extends TurboFilter
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String JOBS = "org.camunda.bpm.engine.jobexecutor";
    private static final String ACQUISITION = "ENGINE-14019";
    private static final long EVERY_NANOS = Duration.ofMinutes(1).toNanos();

    private final AtomicLong last = new AtomicLong(System.nanoTime() - EVERY_NANOS);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext log) {
            log.addTurboFilter(this);
        }
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] params,
            @Nullable Throwable problem) {
        if (format == null || !logger.getName().equals(JOBS) || !format.startsWith(ACQUISITION)) {
            return FilterReply.NEUTRAL;
        }
        long before = last.get();
        long now = System.nanoTime();
        return now - before >= EVERY_NANOS && last.compareAndSet(before, now) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }
}
