package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.number;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * Measures the cost of recording a flush for several cluster sizes. No host or lab takes part, so the metrics cover
 * Quiesce alone. Compare only metrics of one run, because other programs affect the times.
 */
class ClusterSizeBench {

    private static final int SAMPLES = 20;
    private static final int NODES_AT_ONCE = 16;

    /** One in this many volumes has changed since the last sample. */
    private static final int MOVES_ON = 20;

    @TempDir
    Path directory;

    private record Size(int nodes, int volumes) {}

    /**
     * The cost of one flush.
     *
     * @param answered the characters that the nodes printed
     * @param kept how many of those the transcript keeps and the record of the run shows
     */
    private record Cost(
            Size size, double cpuSeconds, double heapMegabytes, double diskMegabytes, long answered, long kept) {}

    @Test
    void growsNoFasterThanTheCluster() throws Exception {
        List<Size> sizes = List.of(new Size(8, 200), new Size(15, 500), new Size(30, 2_000), new Size(60, 10_000));
        measure(sizes.get(1)); // loads the classes
        List<Cost> costs = new ArrayList<>();
        for (Size size : sizes) {
            costs.add(measure(size));
        }

        Cost least = costs.get(0);
        System.out.printf(
                "%n nodes  volumes |    cpu s  heap MB  disk MB   kept %% | growth:  volumes    cpu   heap   disk%n");
        for (Cost cost : costs) {
            System.out.printf(
                    Locale.ROOT,
                    "%6d %8d | %8.1f %8.1f %8.1f %8.0f | %16.1f %6.1f %6.1f %6.1f%n",
                    cost.size().nodes(),
                    cost.size().volumes(),
                    cost.cpuSeconds(),
                    cost.heapMegabytes(),
                    cost.diskMegabytes(),
                    100.0 * cost.kept() / cost.answered(),
                    (double) cost.size().volumes() / least.size().volumes(),
                    cost.cpuSeconds() / least.cpuSeconds(),
                    cost.heapMegabytes() / least.heapMegabytes(),
                    cost.diskMegabytes() / least.diskMegabytes());
            assertThat(cost.kept() / (double) least.kept())
                    .as("what is kept, against volumes")
                    .isLessThan(1.5 * cost.size().volumes() / least.size().volumes());
        }
    }

    private Cost measure(Size size) throws Exception {
        Path file = Files.createTempDirectory(directory, "size").resolve("db");
        JdbcConnectionPool database = JdbcConnectionPool.create("jdbc:h2:async:" + file + ";WRITE_DELAY=0", "sa", "");
        database.setMaxConnections(24);
        TestRows.migrate(database, "latest");
        JdbcClient jdbc = JdbcClient.create(database);
        DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
        Transcript transcript = TranscriptsInMemory.transcript(jdbc, transactions, Clock.systemUTC());
        CommandWords words = new CommandWords(jdbc, transactions);
        double heapBefore = heap();
        long cpuBefore = cpu();

        for (int sample = 0; sample < SAMPLES; sample++) {
            sample(transcript, size, sample);
            while (words.indexBatch()) {
                // each call reads one batch
            }
        }

        double cpu = (cpu() - cpuBefore) / 1e9;
        double heap = heap() - heapBefore;
        // the transcript's cache must count towards the measured heap
        Reference.reachabilityFence(transcript);
        long answered = number(jdbc, "select sum(bytes) from command_output");
        long kept = number(jdbc, "select sum(char_length(text)) from command_output");
        close(database);
        return new Cost(size, cpu, Math.max(0.1, heap), size(file), answered, kept);
    }

    private static void sample(Transcript transcript, Size size, int sample) throws Exception {
        ExecutorService nodes = Executors.newFixedThreadPool(NODES_AT_ONCE);
        try {
            List<Future<?>> asked = new ArrayList<>();
            for (int node = 0; node < size.nodes(); node++) {
                Target target = new Target("big", "n" + node);
                Output answer = Output.of(volumes(size, node, sample));
                ScriptedCommandRunner wire = new ScriptedCommandRunner()
                        .when("volumes")
                        .by((to, command) -> new Exited(0, answer, Output.EMPTY));
                asked.add(nodes.submit(() -> transcript
                        .runner(wire, new Origin("run", "work-" + sample, "Task_Look", "olga"), () -> true)
                        .run(target, Command.readOnly("poll", "volumes", Duration.ofMinutes(1)))));
            }
            for (Future<?> answered : asked) {
                answered.get();
            }
        } finally {
            nodes.shutdown();
        }
    }

    /** Returns a node's output about its own volumes. */
    private static String volumes(Size size, int node, int sample) {
        StringBuilder said = new StringBuilder();
        for (int volume = node; volume < size.volumes(); volume += size.nodes()) {
            int left = volume % MOVES_ON == sample % MOVES_ON ? 4096 - sample : 0;
            said.append(
                    "{\"left\":%d,\"state\":\"flushing\",\"volume\":\"%08x-aaaa-bbbb-cccc-%012x\",\"vpool\":\"vp%d\"}%n"
                            .formatted(left, volume * 7919, volume, volume % 4));
        }
        return said.toString();
    }

    private static long cpu() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    /** Returns the megabytes in use after a garbage collection. */
    private static double heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
    }

    private static void close(JdbcConnectionPool database) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("shutdown compact");
        }
        database.dispose();
    }

    private static double size(Path file) throws IOException {
        return Files.size(file.resolveSibling("db.mv.db")) / 1e6;
    }
}
