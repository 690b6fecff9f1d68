package io.quiesce.scenario;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** A clock that a test may put forward. */
public final class MovableClock extends Clock {

    private final boolean movesEngines;
    private volatile Duration ahead = Duration.ZERO;

    /** Makes a clock that moves nothing else. */
    public MovableClock() {
        this(false);
    }

    private MovableClock(boolean movesEngines) {
        this.movesEngines = movesEngines;
    }

    /** The bean also moves Camunda's clock. All engines of the JVM share that one, so the test must reset it. */
    @TestConfiguration(proxyBeanMethods = false)
    public static class AsPrimaryBean {
        @Bean
        @Primary
        MovableClock movableClock() {
            return new MovableClock(true);
        }
    }

    public void putForward(Duration by) {
        ahead = ahead.plus(by);
        if (movesEngines) {
            ClockUtil.offset(ahead.toMillis());
        }
    }

    public void putRight() {
        ahead = Duration.ZERO;
        ClockUtil.reset();
    }

    @Override
    public Instant instant() {
        return Clock.systemUTC().instant().plus(ahead);
    }

    @Override
    public ZoneId getZone() {
        return Clock.systemUTC().getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("nobody asks for another zone than UTC");
    }
}
