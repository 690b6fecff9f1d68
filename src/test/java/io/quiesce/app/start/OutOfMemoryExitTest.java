package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class OutOfMemoryExitTest {

    @ParameterizedTest
    @ValueSource(strings = {"thread", "log"})
    void aProcessThatRunsOutOfMemoryEnds(String where) throws IOException {
        Process process = start(where);

        assertThat(output(process)).contains("run out of memory").doesNotContain("still there");
        assertThat(process.onExit().join().exitValue()).isEqualTo(3);
    }

    @Test
    void anotherErrorEndsOnlyItsThread() throws IOException {
        assertThat(output(start("other"))).contains("IllegalStateException", "still there");
    }

    private static Process start(String where) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("java.class.path");
        return new ProcessBuilder(
                        java, "-Xmx32m", "-XX:TieredStopAtLevel=1", "-cp", classes, Glutton.class.getName(), where)
                .redirectErrorStream(true)
                .start();
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    static final class Glutton {

        public static void main(String[] args) throws InterruptedException {
            new OutOfMemoryExit().install();
            Thread thread = new Thread(() -> {
                switch (args[0]) {
                    case "thread" -> fillTheHeap();
                    case "log" ->
                        CompletableFuture.runAsync(Glutton::fillTheHeap, Runnable::run)
                                .whenComplete((none, wrapped) ->
                                        LoggerFactory.getLogger("any").debug("{} failed", "a request", wrapped));
                    default -> throw new IllegalStateException("not about memory");
                }
            });
            thread.start();
            thread.join();
            System.out.println("still there");
        }

        private static void fillTheHeap() {
            List<byte[]> all = new ArrayList<>();
            while (all.add(new byte[100_000])) {
                // until the error
            }
        }
    }
}
