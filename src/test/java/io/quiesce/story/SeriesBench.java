package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.bench.Growth;
import io.quiesce.series.TurnState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Measures a rolling reboot of 20 and of 200 scripted hosts. They answer at once, so all time is Quiesce's own. */
class SeriesBench extends SeriesStory<ScriptedCluster> {

    private static final int WARM_UP = 5;
    private static final List<Integer> SIZES = List.of(WARM_UP, 20, 200);
    private static final int REQUESTS = 5;

    /** Ten times the nodes, and room for noise. */
    private static final double MAX_GROWTH = 12;

    @TempDir
    static Path folder;

    @Autowired
    private StoryWire wire;

    @Autowired
    private Clock clock;

    SeriesBench() {
        super(clock -> cluster(WARM_UP, clock));
    }

    private static ScriptedCluster cluster(int size, Clock clock) {
        return new ScriptedCluster("of-" + size, clock, nodes(size).toArray(String[]::new));
    }

    private static List<String> nodes(int size) {
        return IntStream.range(0, size)
                .mapToObj(i -> "h%d-%d".formatted(size, i))
                .toList();
    }

    @DynamicPropertySource
    static void inventory(DynamicPropertyRegistry properties) throws IOException {
        StringBuilder text = new StringBuilder(
                """
                quiesce:
                  ssh: { user: root, identity: '%1$s/no-identity', known-hosts: '%1$s/no-known-hosts' }
                  clusters:
                """
                        .formatted(Path.of("src/test/resources/engine").toAbsolutePath()));
        int port = 10_000;
        for (int size : SIZES) {
            text.append("    - name: of-%d%n      stack: hosts%n".formatted(size))
                    .append("      reboot: { health: check-host }\n      nodes:\n");
            for (String node : nodes(size)) {
                text.append("        - { name: %s, address: 127.0.0.1, port: %d }%n".formatted(node, ++port));
            }
        }
        Path file = Files.writeString(folder.resolve("inventory.yml"), text);
        properties.add("quiesce.inventory", file::toString);
        properties.add("spring.datasource.url", () -> "jdbc:h2:mem:series-bench;DB_CLOSE_DELAY=-1");
    }

    @Test
    void thePlanThePageAndTheDatabaseGrowNoFasterThanTheNodes() {
        List<Map<String, Double>> figures = SIZES.stream().map(this::measure).toList();

        Growth growth = new Growth(figures.get(1), figures.get(2));
        System.out.println(growth);
        assertThat(growth.usual().keySet())
                .allSatisfy(figure -> assertThat(growth.of(figure)).as(figure).isLessThan(MAX_GROWTH));
    }

    private Map<String, Double> measure(int size) {
        hosts = cluster(size, clock);
        wire.connect(hosts);
        Map<String, Double> figures = new LinkedHashMap<>();
        double before = databaseKiB();
        long begun = System.nanoTime();
        StoryRun run = start("hosts-rolling-reboot");
        run.asks("Task_ApprovePlan");
        figures.put("making the plan, s", (System.nanoTime() - begun) / 1e9);
        figures.put("database after the plan, KiB", databaseKiB() - before);
        request(run, "/plan.json", "the plan", figures);

        begun = System.nanoTime();
        run.approve();
        for (int done = 1; done <= size; done++) {
            int expected = done;
            run.until("host " + done, () -> hosts.changes("reboot").size() >= expected);
        }
        run.endsAt(DONE);
        figures.put("all reboots, s", (System.nanoTime() - begun) / 1e9);
        assertThat(series(run).turns(TurnState.DONE)).hasSize(size);
        figures.put("database at the end, KiB", databaseKiB() - before);
        request(run, "", "the page", figures);
        request(run, "/live", "an update of the page", figures);
        return figures;
    }

    private void request(StoryRun run, String route, String what, Map<String, Double> figures) {
        Desk desk = new Desk(port, "operator");
        double fastest = Double.MAX_VALUE;
        for (int i = 0; i < REQUESTS; i++) {
            long begun = System.nanoTime();
            byte[] answer = desk.file("/runs/" + run.id() + route);
            fastest = Math.min(fastest, (System.nanoTime() - begun) / 1e6);
            figures.put(what + ", KiB", answer.length / 1024.0);
        }
        figures.put(what + ", ms", fastest);
    }

    /** The size of a dump, which does not depend on when the database compacts its file. */
    private double databaseKiB() {
        return jdbc.sql("script").query(String.class).list().stream()
                        .mapToLong(statement -> statement == null ? 0 : statement.length())
                        .sum()
                / 1024.0;
    }
}
