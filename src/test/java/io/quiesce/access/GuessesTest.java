package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuessesTest {

    private static final String HOME = "192.0.2.1";

    private final AtomicLong nanos = new AtomicLong();
    private final List<Duration> pauses = new ArrayList<>();
    private final Guesses guesses = new Guesses(nanos::get, pause -> {
        pauses.add(pause);
        nanos.addAndGet(pause.toNanos());
    });

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 250", "2, 500", "4, 2000", "5, 4000", "6, 4000", "1000000, 4000"})
    void theNextAttemptWaitsLongerAfterEachWrongOneUpToALimit(int wrong, long millis) {
        assertThat(Guesses.pauseAfter(wrong)).isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void theRightPasswordIsTakenHoweverManyWrongOnesCameBefore() {
        wrongOnes(100);

        assertThat(guesses.accept("admin", HOME, () -> true)).isTrue();
        assertThat(pauses).hasSize(100).endsWith(Guesses.LONGEST_PAUSE);
    }

    @Test
    void theRightPasswordEndsThePauses() {
        wrongOnes(3);
        guesses.accept("admin", HOME, () -> true);
        pauses.clear();

        guesses.accept("admin", HOME, () -> true);

        assertThat(pauses).isEmpty();
    }

    @Test
    void anotherLoginDoesNotWait() {
        wrongOnes(3);
        pauses.clear();

        guesses.accept("olga", HOME, () -> true);

        assertThat(pauses).isEmpty();
    }

    @Test
    void wrongPasswordsAreForgottenAfterAWhile() {
        wrongOnes(3);
        pauses.clear();
        nanos.addAndGet(Duration.ofMinutes(11).toNanos());

        guesses.accept("admin", HOME, () -> false);
        guesses.accept("admin", HOME, () -> true);

        assertThat(pauses).containsExactly(Duration.ofMillis(250));
    }

    /** Each attempt arrives while all earlier attempts are still waiting. */
    @ParameterizedTest
    @CsvSource({"8, 1, true", "9, 1, false", "40, 40, true", "41, 41, false"})
    void onlySomeWaitAtTheSameTimeAndFewOfOneAddress(int attempts, int addresses, boolean lastIsLookedAt) {
        AtomicInteger begun = new AtomicInteger();
        AtomicReference<Guesses> all = new AtomicReference<>();
        List<Integer> lookedAt = new ArrayList<>();
        Runnable another = () -> {
            int attempt = begun.incrementAndGet();
            all.get().accept("admin", "from " + attempt % addresses, () -> lookedAt.add(attempt));
        };
        all.set(new Guesses(nanos::get, pause -> {
            if (begun.get() < attempts) {
                another.run();
            }
        }));
        all.get().accept("admin", HOME, () -> false);

        another.run();

        assertThat(lookedAt.contains(attempts)).isEqualTo(lastIsLookedAt);
        assertThat(lookedAt).contains(1);
    }

    private void wrongOnes(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(guesses.accept("admin", HOME, () -> false)).isFalse();
        }
    }
}
