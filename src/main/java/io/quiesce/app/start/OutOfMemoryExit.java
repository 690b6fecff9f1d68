package io.quiesce.app.start;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Ends the process when it runs out of memory, so that a supervisor starts it again. Any thread may have died by then,
 * and runs go on after a restart.
 *
 * <p>{@code -XX:+ExitOnOutOfMemoryError} does this best, and the Debian package sets it. A jar cannot set that flag
 * for itself. So this class watches the two places where the error surfaces: the end of a thread, and the log.
 */
final class OutOfMemoryExit extends TurboFilter
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** The same as that of the JVM's flag. */
    private static final int EXIT_CODE = 3;

    private static final int MAX_CAUSES = 20;

    /** Encoded in advance: there may be no memory left for it. */
    private static final byte[] LAST_WORDS =
            "Quiesce has run out of memory and is exiting. Runs resume after the next start.\n"
                    .getBytes(StandardCharsets.US_ASCII);

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        install();
    }

    void install() {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(this);
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {
            exitIfOutOfMemory(thrown);
            LoggerFactory.getLogger(OutOfMemoryExit.class).error("The thread {} has died", thread.getName(), thrown);
        });
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        exitIfOutOfMemory(thrown);
        if (arguments != null && arguments.length > 0 && arguments[arguments.length - 1] instanceof Throwable last) {
            exitIfOutOfMemory(last);
        }
        return FilterReply.NEUTRAL;
    }

    private static void exitIfOutOfMemory(@Nullable Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) {
                try {
                    System.err.write(LAST_WORDS, 0, LAST_WORDS.length);
                } finally {
                    Runtime.getRuntime().halt(EXIT_CODE);
                }
            }
            cause = cause.getCause();
        }
    }
}
