package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.inventory.SshOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobRemovalQueueTest {

    private static final Endpoint NODE = new Endpoint(
            "c/n1",
            "root",
            "192.0.2.1",
            22,
            new SshOptions(Path.of("id"), Path.of("known_hosts"), Duration.ofSeconds(1)),
            Optional.empty());

    private final JobRemovalQueue forgotten = new JobRemovalQueue();

    @Test
    void anActThatBeginsAnewWaitsUntilItsRemovalHasEnded() throws Exception {
        forgotten.add(NODE, "act", false);
        JobRemovalQueue.Batch removal = forgotten.take(NODE);
        Thread beginner = new Thread(() -> {
            try {
                forgotten.markSent(forgotten.take(NODE, "act"));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        beginner.start();
        await().until(() -> beginner.getState() == Thread.State.WAITING);

        forgotten.markSent(removal);

        beginner.join(10_000);
        assertThat(beginner.isAlive()).isFalse();
    }

    @Test
    void aRemovedActIsNotPutBack() {
        forgotten.add(NODE, "act", false);
        JobRemovalQueue.Batch removal = forgotten.take(NODE);
        forgotten.markSent(removal);

        forgotten.putBack(removal, 0);

        assertThat(forgotten.all()).isEmpty();
    }

    @Test
    void aNewActTakesOverTheFailedRemovalOfItsId() throws Exception {
        forgotten.add(NODE, "act", false);
        forgotten.putBack(forgotten.take(NODE), 0);

        assertThat(forgotten.take(NODE, "act").ids()).containsExactly("act");
    }
}
