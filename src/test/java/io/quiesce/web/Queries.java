package io.quiesce.web;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Counts the SQL statements of the calling thread, by what Spring's JDBC and the engine's MyBatis would log. */
public final class Queries {

    private Queries() {}

    public static int sentBy(Runnable work) {
        Thread caller = Thread.currentThread();
        AtomicInteger count = new AtomicInteger();
        TurboFilter counter = new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger logger, Level level, String text, Object[] values, Throwable cause) {
                if (Thread.currentThread() != caller || level != Level.DEBUG) {
                    return FilterReply.NEUTRAL;
                }
                if (text != null
                        && text.matches("(?s)(Executing (prepared SQL statement|SQL query)|==>  Preparing).*")) {
                    count.incrementAndGet();
                }
                // without a text, the logger only asks whether the level is on
                return text == null ? FilterReply.ACCEPT : FilterReply.DENY;
            }
        };
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        loggers.addTurboFilter(counter);
        try {
            work.run();
        } finally {
            loggers.getTurboFilterList().remove(counter);
        }
        return count.get();
    }
}
