package io.quiesce.scenario;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import org.camunda.bpm.engine.impl.util.ClockUtil;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** A clock that a test may put forward. */
public final class MovableClock extends Clock {

    private final boolean movesEngines;
    private volatile Duration ahead = Duration.ZERO;
    private volatile Clock base = Clock.systemUTC();
    private volatile boolean standsStill;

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

    /** From now on, the clock moves only when it is put forward. It begins at the next full hour. */
    public synchronized void standStill() {
        base = Clock.fixed(instant().truncatedTo(ChronoUnit.HOURS), ZoneOffset.UTC);
        ahead = Duration.ZERO;
        standsStill = true;
        putForward(Duration.ofHours(1));
    }

    /** Gives the next event a later time than the last one, also if the clock stands still. */
    public void tick() {
        if (standsStill) {
            putForward(Duration.ofMillis(1));
        }
    }

    public synchronized void putForward(Duration by) {
        ahead = ahead.plus(by);
        if (movesEngines && standsStill) {
            ClockUtil.setCurrentTime(Date.from(instant()));
        } else if (movesEngines) {
            ClockUtil.offset(ahead.toMillis());
        }
    }

    public void putRight() {
        ahead = Duration.ZERO;
        ClockUtil.reset();
    }

    @Override
    public Instant instant() {
        return base.instant().plus(ahead);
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
