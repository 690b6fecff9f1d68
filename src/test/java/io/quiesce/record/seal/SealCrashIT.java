package io.quiesce.record.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Kills a process that does nothing but seal, on an H2 file. */
@Tag(Part.CRASH)
class SealCrashIT {

    private static final int KILLS = 5;

    @TempDir
    Path folder;

    @Test
    void theChainIsIntactAfterEachKillAndMissesNoEvent() throws Exception {
        try (SingleConnectionDataSource database = open(folder)) {
            TestRows.migrate(database, "latest");
        }
        SealFolder keys = new SealFolder(folder, "east");
        for (int kill = 1; kill <= KILLS; kill++) {
            long enough = sealsOf(keys) + 10;
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            SealCrashIT.class.getName(),
                            folder.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("log").toFile())
                    .start();
            try {
                await().atMost(Duration.ofMinutes(1)).until(() -> sealsOf(keys) >= enough);
            } finally {
                process.destroyForcibly().waitFor();
            }

            try (SingleConnectionDataSource database = open(folder)) {
                SealingEngine engine = new SealingEngine(database, folder, "east", Clock.systemUTC());
                engine.seal();
                assertThat(engine.faults()).as("after kill %d", kill).isEmpty();
                assertThat(engine.chain.verify().events())
                        .isEqualTo(TestRows.number(engine.jdbc, "select count(*) from audit_event"));
            }
        }
    }

    private static long sealsOf(SealFolder keys) throws IOException {
        return keys.head().map(head -> head.number()).orElse(0L);
    }

    private static SingleConnectionDataSource open(Path folder) {
        return new SingleConnectionDataSource("jdbc:h2:async:" + folder.resolve("db") + ";WRITE_DELAY=0", true);
    }

    /** Ends by itself, should the test be killed first. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        SealingEngine engine = new SealingEngine(open(folder), folder, "east", Clock.systemUTC());
        for (int round = 0; round < 5_000; round++) {
            engine.record("round " + round);
            engine.ended.put(UUID.randomUUID().toString(), "{}");
            engine.seal();
        }
    }
}
