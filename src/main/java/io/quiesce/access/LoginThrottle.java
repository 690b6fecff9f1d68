package io.quiesce.access;

import io.quiesce.core.refusal.RequestRefused;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Slows down password guessing. Thread-safe.
 *
 * <p>After a wrong password, the next attempt with the same login waits before its password is checked. The login is
 * never disabled, because then a stranger could shut anybody out with a few wrong passwords.
 *
 * <p>Each waiting attempt holds one of the web server's threads. Their number is therefore limited, in total and
 * per address. Half of the places are kept for addresses that have none, so a few guessers cannot take them all.
 */
final class LoginThrottle {

    static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);
    private static final int MAX_WAITING = 120;
    private static final int MAX_WAITING_PER_ADDRESS = 24;

    /**
     * The pause is added again for every this many waiting attempts from one address, so parallel clients gain little.
     */
    private static final int ATTEMPTS_PER_PAUSE = 8;

    /** Logins are hashed into slots, so that invented names cannot fill the memory. One slot has one pause. */
    private static final int SLOTS = 4096;

    private final Map<Integer, WrongStreak> wrong = new ConcurrentHashMap<>();
    private final Map<String, Integer> waiting = new ConcurrentHashMap<>();
    private final AtomicInteger allWaiting = new AtomicInteger();
    private final LongSupplier nanos;
    private final Consumer<Duration> pause;

    /**
     * @param nanos the clock, like {@link System#nanoTime}
     * @param pause sleeps for the given duration
     */
    LoginThrottle(LongSupplier nanos, Consumer<Duration> pause) {
        this.nanos = nanos;
        this.pause = pause;
    }

    /**
     * Wrong passwords in a row.
     *
     * @param lastNanos when the last one came
     */
    private record WrongStreak(int times, long lastNanos) {

        WrongStreak andOneMore(long now) {
            return new WrongStreak(isForgotten(now) ? 1 : times + 1, now);
        }

        boolean isForgotten(long now) {
            return now - lastNanos > FORGOTTEN_AFTER.toNanos();
        }
    }

    /** Returns the pause after the given number of wrong passwords. */
    static Duration pauseAfter(int wrong) {
        if (wrong == 0) {
            return Duration.ZERO;
        }
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(wrong - 1, 10));
        return doubled.compareTo(MAX_PAUSE) < 0 ? doubled : MAX_PAUSE;
    }

    /**
     * Checks the password after any pause that is due.
     *
     * @param address the client's address
     * @param password tells whether the password is right
     * @return whether the password is right
     * @throws RequestRefused without a check, if too many attempts are already waiting
     */
    boolean accept(String login, String address, BooleanSupplier password) {
        // a directory accepts a name in any case, and with spaces around it
        int slot = Math.floorMod(login.strip().toLowerCase(Locale.ROOT).hashCode(), SLOTS);
        WrongStreak before = wrong.getOrDefault(slot, new WrongStreak(0, nanos.getAsLong()));
        Duration due = before.isForgotten(nanos.getAsLong()) ? Duration.ZERO : pauseAfter(before.times());
        if (!due.isZero()) {
            waitInLine(due, address);
        }
        boolean right = password.getAsBoolean();
        if (right) {
            wrong.remove(slot);
        } else {
            long now = nanos.getAsLong();
            wrong.compute(slot, (same, sofar) -> sofar == null ? new WrongStreak(1, now) : sofar.andOneMore(now));
        }
        return right;
    }

    private void waitInLine(Duration due, String address) {
        int ofThisAddress = waiting.merge(address, 1, Integer::sum);
        int ofAll = allWaiting.incrementAndGet();
        try {
            int places = ofThisAddress == 1 ? MAX_WAITING : MAX_WAITING / 2;
            if (ofThisAddress > MAX_WAITING_PER_ADDRESS || ofAll > places) {
                throw new RequestRefused(
                        RequestRefused.Kind.TOO_MANY,
                        "Too many login attempts are waiting after wrong passwords. Your password was not checked. Try again in a few seconds.");
            }
            pause.accept(due.multipliedBy(1 + (ofThisAddress - 1) / ATTEMPTS_PER_PAUSE));
        } finally {
            allWaiting.decrementAndGet();
            waiting.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
        }
    }
}
