package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RunMemosTest {

    /** Steps behind a parallel gateway begin at the same moment. */
    @Test
    void concurrentFirstWritesOfAMemoAreAllKept() {
        RunMemos records = RunMemosInMemory.at(Clock.systemUTC());
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<Target> steps = IntStream.range(0, 4)
                .mapToObj(step -> new Target("ceph", "step" + step))
                .toList();
        try {
            for (int run = 0; run < 50; run++) {
                String id = "run" + run;
                new FanOut(threads, 4).runOnEach(steps, step -> {
                    records.change(MemoKind.DRAWN, id, "ceph", "", body -> body + "x");
                    return true;
                });

                assertThat(records.find(MemoKind.DRAWN, id)).contains("xxxx");
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
