package io.quiesce.story.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.bench.Growth;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.web.evidence.Evidence;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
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
class SeriesBench extends SeriesStory<SeriesBench.TimedHosts> {

    private static final int WARM_UP = 10;
    private static final List<Integer> SIZES = List.of(WARM_UP, 20, 200);
    private static final int REQUESTS = 5;

    /** Ten times the nodes, and room for noise. */
    private static final double MAX_GROWTH = 12;

    private static final String BETWEEN = "between two hosts, median, ms";
    private static final String OF_TURN = "commands of a turn, most";
    private static final double MAX_BETWEEN_MILLIS = 2_000;

    @TempDir
    static Path folder;

    @Autowired
    private StoryWire wire;

    @Autowired
    private Clock clock;

    @Autowired
    private Evidence evidence;

    SeriesBench() {
        super(clock -> new TimedHosts(WARM_UP, clock));
    }

    /** Counts the commands, and notes when each host gets its reboot. */
    static final class TimedHosts extends ScriptedCluster {

        private final Map<String, Instant> rebooted = new HashMap<>();
        private final List<Integer> commandsAtReboot = new ArrayList<>();
        private int commands;

        /** The turn of its only copy has to look for the application on every host, so these count only in total. */
        private int applicationProbes;

        TimedHosts(int size, Clock clock) {
            super("of-" + size, clock, nodeNames(size).toArray(String[]::new));
            application("ledger", nodeNames(size).get(1));
        }

        @Override
        public synchronized CommandResult run(Target target, Command command) {
            if (command.line().contains("ledger status")) {
                applicationProbes++;
            } else {
                commands++;
            }
            String node = target.node();
            if (command.line().contains("shutdown -r now")) {
                if (rebooted.putIfAbsent(node, timeOn(node)) == null) {
                    commandsAtReboot.add(commands);
                }
            }
            return super.run(target, command);
        }

        /** The most commands that were sent between the reboots of two hosts. */
        synchronized int commandsOfTurn() {
            return IntStream.range(1, commandsAtReboot.size())
                    .map(i -> commandsAtReboot.get(i) - commandsAtReboot.get(i - 1))
                    .max()
                    .orElseThrow();
        }

        /** From the end of a host's run to the reboot of the next, sorted. A wait that the story skips counts. */
        synchronized List<Long> millisBetweenHosts(List<ChildRun> runs) {
            List<Instant> ended = runs.stream().map(ChildRun::endedAt).sorted().toList();
            return IntStream.range(1, nodes().size())
                    .mapToObj(i -> Duration.between(ended.get(i - 1), rebooted.get(nodes().get(i)))
                            .toMillis())
                    .sorted()
                    .toList();
        }
    }

    private static List<String> nodeNames(int size) {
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
                """.formatted(Path.of("src/test/resources/engine").toAbsolutePath()));
        int port = 10_000;
        for (int size : SIZES) {
            text.append("    - name: of-%d%n      stack: hosts%n".formatted(size))
                    .append(
                            "      applications: [{ name: ledger, running: ledger status, halt: ledger stop, start: ledger start }]\n")
                    .append("      reboot: { health: check-host }\n      nodes:\n");
            for (String node : nodeNames(size)) {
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
                .allSatisfy(
                        figure -> assertThat(growth.ratio(figure)).as(figure).isLessThan(MAX_GROWTH));
        // a turn that asked every host would send three times as many
        assertThat(growth.ratio(OF_TURN)).isLessThan(1.1);
        assertThat(growth.larger().get(BETWEEN)).isStrictlyBetween(0.0, MAX_BETWEEN_MILLIS);
    }

    private Map<String, Double> measure(int size) {
        hosts = new TimedHosts(size, clock);
        wire.connect(hosts);
        Map<String, Double> figures = new LinkedHashMap<>();
        double before = databaseKiB();
        double begun = processorSeconds();
        StoryRun run = start("hosts-rolling-reboot");
        run.asks("Task_ApprovePlan");
        figures.put("making the plan, processor s", processorSeconds() - begun);
        figures.put("database after the plan, KiB", databaseKiB() - before);
        request(run, "/plan.json", "the plan", figures);

        begun = processorSeconds();
        run.approve();
        for (int done = 1; done <= size; done++) {
            int expected = done;
            run.until("host " + done, () -> hosts.changes("reboot").size() >= expected);
        }
        run.endsAt(DONE);
        figures.put("all reboots, processor s", processorSeconds() - begun);
        List<Long> between = hosts.millisBetweenHosts(children(run, false));
        figures.put(BETWEEN, (double) between.get(between.size() / 2));
        figures.put("between two hosts, longest, ms", (double) between.get(between.size() - 1));
        figures.put(OF_TURN, (double) hosts.commandsOfTurn());
        figures.put("commands", (double) hosts.commands);
        figures.put("probes of the application", (double) hosts.applicationProbes);
        assertThat(series(run).turns(TurnState.DONE)).hasSize(size);
        figures.put("database at the end, KiB", databaseKiB() - before);
        request(run, "", "the page", figures);
        request(run, "/live", "an update of the page", figures);
        long counting = System.nanoTime();
        evidence.countOfChildren(run.id());
        figures.put("of which counting the children's commands, ms", (System.nanoTime() - counting) / 1e6);
        request(run, "/commands?turn=", "the tab of all commands", figures);
        download(run, "/log.txt", figures);
        download(run, "/record.json", figures);
        return figures;
    }

    /** Other programs change it less than the time on the clock. */
    private static double processorSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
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

    /** A file that streams begins to arrive long before its end. */
    private void download(StoryRun run, String file, Map<String, Double> figures) {
        for (int i = 0; i < REQUESTS; i++) {
            long begun = System.nanoTime();
            try (InputStream body = new Desk(port, "auditor").stream("/runs/" + run.id() + file)) {
                figures.merge(file + ", first byte, ms", (System.nanoTime() - begun) / 1e6, Math::min);
                figures.put(file + ", KiB", body.transferTo(OutputStream.nullOutputStream()) / 1024.0);
                figures.merge(file + ", ms", (System.nanoTime() - begun) / 1e6, Math::min);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The size of a dump, which does not depend on when the database compacts its file. */
    private double databaseKiB() {
        return jdbc.sql("script").query(String.class).list().stream()
                        .mapToLong(statement -> statement == null ? 0 : statement.length())
                        .sum()
                / 1024.0;
    }
}
