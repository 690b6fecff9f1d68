package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ActiveWorkItemTest {

    @Test
    void aCancelInterruptsItsOwnWorkAndNotTheThreadsNext() throws InterruptedException {
        List<String> seen = new ArrayList<>();
        CountDownLatch begun = new CountDownLatch(1);
        ActiveWorkItem first = new ActiveWorkItem("first", activeWorkItem -> {
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                seen.add("interrupted");
                Thread.currentThread().interrupt();
            }
        });
        ActiveWorkItem second = new ActiveWorkItem(
                "second",
                activeWorkItem -> seen.add("flag " + Thread.currentThread().isInterrupted()));
        Thread thread = new Thread(() -> {
            first.run();
            second.run();
        });
        thread.start();
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();

        first.cancel();
        thread.join(10_000);

        assertThat(seen).containsExactly("interrupted", "flag false");
        assertThat(first.isCancelled()).isTrue();
    }

    @Test
    void cancellingFinishedWorkInterruptsNoThread() {
        ActiveWorkItem activeWorkItem = new ActiveWorkItem("over", ended -> {});
        activeWorkItem.run();

        activeWorkItem.cancel();

        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
