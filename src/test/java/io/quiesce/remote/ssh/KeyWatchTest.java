package io.quiesce.remote.ssh;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class KeyWatchTest {

    @Test
    void followsTheFaultsUnaskedAlsoAfterAReadingHasFailed() {
        KeyFault expired = new KeyFault(KeyFault.Cause.EXPIRED, "the certificate c", "expired");
        AtomicReference<List<KeyFault>> now = new AtomicReference<>(List.of(expired));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        Supplier<List<KeyFault>> faults = () -> {
            if (isFirst.getAndSet(false)) {
                throw new IllegalStateException("planned");
            }
            return now.get();
        };

        try (KeyWatch watch = new KeyWatch(faults, Duration.ofMillis(10))) {
            await().until(watch::sentences, List.of(expired.sentences())::equals);
            now.set(List.of());
            await().until(watch::sentences, List::isEmpty);
        }
    }
}
