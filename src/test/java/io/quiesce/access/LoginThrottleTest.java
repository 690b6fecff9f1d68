package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.refusal.RequestRefused;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginThrottleTest {

    private static final String HOME = "192.0.2.1";

    private final AtomicLong nanos = new AtomicLong();
    private final List<Duration> pauses = new ArrayList<>();
    private final LoginThrottle throttle = new LoginThrottle(nanos::get, pause -> {
        pauses.add(pause);
        nanos.addAndGet(pause.toNanos());
    });

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 250", "2, 500", "4, 2000", "5, 4000", "6, 4000", "1000000, 4000"})
    void theNextAttemptWaitsLongerAfterEachWrongOneUpToALimit(int wrong, long millis) {
        assertThat(LoginThrottle.pauseAfter(wrong)).isEqualTo(Duration.ofMillis(millis));
    }

    @Test
    void theRightPasswordIsTakenHoweverManyWrongOnesCameBefore() {
        wrongOnes(100);

        assertThat(throttle.accept("admin", HOME, () -> true)).isTrue();
        assertThat(pauses).hasSize(100).endsWith(LoginThrottle.MAX_PAUSE);
    }

    @Test
    void theRightPasswordEndsThePauses() {
        wrongOnes(3);
        throttle.accept("admin", HOME, () -> true);
        pauses.clear();

        throttle.accept("admin", HOME, () -> true);

        assertThat(pauses).isEmpty();
    }

    @Test
    void anotherSpellingOfTheLoginWaitsToo() {
        wrongOnes(1);

        throttle.accept(" ADMIN ", HOME, () -> false);

        assertThat(pauses).containsExactly(Duration.ofMillis(250));
    }

    @Test
    void anotherLoginDoesNotWait() {
        wrongOnes(3);
        pauses.clear();

        throttle.accept("olga", HOME, () -> true);

        assertThat(pauses).isEmpty();
    }

    @Test
    void wrongPasswordsAreForgottenAfterAWhile() {
        wrongOnes(3);
        pauses.clear();
        nanos.addAndGet(Duration.ofMinutes(11).toNanos());

        throttle.accept("admin", HOME, () -> false);
        throttle.accept("admin", HOME, () -> true);

        assertThat(pauses).containsExactly(Duration.ofMillis(250));
    }

    @ParameterizedTest
    @CsvSource({
        "5, 9, elsewhere, true",
        "5, 24, elsewhere, true",
        "1, 9, guesser 0, true",
        "1, 24, guesser 0, false",
        "119, 1, elsewhere, true",
        "120, 1, elsewhere, false"
    })
    void theRightPasswordIsAcceptedWhileOthersGuessOrItsOwnerIsToldToRetry(
            int addresses, int clientsEach, String ownAddress, boolean accepted) {
        Deque<String> arriving = new ArrayDeque<>();
        IntStream.range(0, addresses * clientsEach).forEach(client -> arriving.add("guesser " + client % addresses));
        arriving.add(ownAddress);
        List<Boolean> answers = new ArrayList<>();
        AtomicReference<LoginThrottle> all = new AtomicReference<>();
        // each attempt arrives while all earlier ones still wait
        Runnable next = () -> {
            while (!arriving.isEmpty()) {
                String address = arriving.remove();
                boolean isOwner = arriving.isEmpty();
                try {
                    boolean answer = all.get().accept("admin", address, () -> isOwner);
                    if (isOwner) {
                        answers.add(answer);
                    }
                } catch (RequestRefused busy) {
                    assertThat(busy.getStatus().getStatusCode()).isEqualTo(429);
                }
            }
        };
        all.set(new LoginThrottle(nanos::get, pause -> next.run()));
        all.get().accept("admin", HOME, () -> false);

        next.run();

        assertThat(answers).isEqualTo(accepted ? List.of(true) : List.of());
    }

    @Test
    void moreClientsOfOneAddressWaitLonger() {
        AtomicReference<LoginThrottle> all = new AtomicReference<>();
        all.set(new LoginThrottle(nanos::get, pause -> {
            pauses.add(pause);
            if (pauses.size() < 17) {
                all.get().accept("admin", HOME, () -> false);
            }
        }));
        all.get().accept("admin", HOME, () -> false);

        all.get().accept("admin", HOME, () -> false);

        assertThat(List.of(pauses.get(7), pauses.get(8), pauses.get(16)))
                .extracting(Duration::toMillis)
                .containsExactly(250L, 500L, 750L);
    }

    private void wrongOnes(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(throttle.accept("admin", HOME, () -> false)).isFalse();
        }
    }
}
