package io.quiesce.scenario.crash;

import io.quiesce.scenario.crash.CrashResults.Line;
import io.quiesce.scenario.crash.CrashScenario.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the summary {@code docs/development/crash-matrix.md}. The raw results are not in the repository, so the page
 * is its own memory: a row stays until newer results are at least as complete, and a failure until its test passes.
 */
final class CrashPage {

    private static final Path PAGE = Path.of("docs/development/crash-matrix.md");
    private static final List<String> MOMENTS = List.of("before", "during", "after");
    private static final int MIN_KILLS_PER_MOMENT = 3;
    private static final Map<Store, Integer> MIN_RANDOM_KILLS =
            Map.of(Store.H2, 300, Store.POSTGRESQL, 100, Store.TWO_ENGINES, 100);
    private static final Map<Store, String> SETUPS = Map.of(
            Store.H2, "one engine on H2",
            Store.POSTGRESQL, "one engine on PostgreSQL",
            Store.TWO_ENGINES, "one of two engines on PostgreSQL");
    private static final Map<Fleet, String> STACKS = Map.of(
            Fleet.STACKS_IN_JAVA, "Open vStorage and Veritas",
            Fleet.SHARED_STEPS, "Ceph and Linux hosts");
    private static final String COMPLETE = "| yes |";
    private static final String FAILURE = "* Failed: ";

    private static final String TEMPLATE =
            """
            # Crash matrix

            These tests kill the packaged jar with SIGKILL during runs in the lab, and start it again. They generate this page.

            ```sh
            mvn -Pcrash verify                              # takes hours
            mvn -Pcrash verify -Dvoyages='shared steps.*'   # only Ceph and Linux hosts
            ```

            A test passes only if, afterwards:

            * the effects on the hosts and the end of each run are the same as without a kill;
            * no snapshot, test file, job directory, cluster lock or open work is left;
            * every command that a host received is in the record.

            Raw results go to `target/crash-matrix.jsonl`, from which an interrupted matrix resumes. A partial matrix leaves the other rows as they are.
            *Version* is a digest of the tested `src/main`, `src/lab`, `processes` and `forms`, without the web pages.

            ## At each step

            Kills *before* the step has sent anything, *during* its first change or other command, and *after* its end but before its result is stored.
            A row is complete if each step was killed at least three times at each moment, on H2 or PostgreSQL.
            Steps are those of the current diagrams, so a step added since the tested version makes its row incomplete.

            | runbook | steps | before | during | after | version | complete |
            |---|---|---|---|---|---|---|
            %s

            ## At random times

            A row is complete after 300 kills on H2, and 100 otherwise.

            | setup | kills | steps interrupted | slowest take-over | version | complete |
            |---|---|---|---|---|---|
            %s

            ## Failures

            %s
            """;

    private CrashPage() {}

    static synchronized void write(CrashResults results) throws IOException {
        Files.writeString(PAGE, updated(Files.exists(PAGE) ? Files.readString(PAGE) : "", results.all()));
    }

    /** @param results of any versions, oldest first */
    static String updated(String page, List<Line> results) {
        Map<String, List<Line>> passedByVersion = new LinkedHashMap<>();
        results.stream().filter(line -> line.faults().isEmpty()).forEach(line -> passedByVersion
                .computeIfAbsent(line.version(), version -> new ArrayList<>())
                .add(line));
        List<String> stepRows = new ArrayList<>();
        List<String> randomRows = new ArrayList<>();
        for (Fleet fleet : Fleet.values()) {
            for (String runbook : fleet.runbooks()) {
                stepRows.add(best(
                        page,
                        "| `%s` |".formatted(runbook),
                        " | | | | not run | no |",
                        passedByVersion.values().stream().flatMap(lines -> stepCells(runbook, lines).stream())));
            }
            for (Store store : Store.values()) {
                randomRows.add(best(
                        page,
                        "| %s, %s |".formatted(STACKS.get(fleet), SETUPS.get(store)),
                        " | | | not run | no |",
                        passedByVersion.values().stream().flatMap(lines -> randomCells(fleet, store, lines).stream())));
            }
        }
        return TEMPLATE.formatted(String.join("\n", stepRows), String.join("\n", randomRows), failures(page, results));
    }

    /** Returns the newest complete row with this first cell, or else the newest row. */
    private static String best(String page, String firstCell, String notRun, Stream<String> newerCells) {
        Stream<String> written = page.lines().filter(row -> row.startsWith(firstCell));
        return Stream.concat(written, newerCells.map(firstCell::concat))
                .reduce((older, newer) -> older.endsWith(COMPLETE) && !newer.endsWith(COMPLETE) ? older : newer)
                .orElse(firstCell + notRun);
    }

    private static Optional<String> stepCells(String runbook, List<Line> lines) {
        List<String> steps = CrashResults.steps(runbook);
        StringBuilder cells = new StringBuilder(" " + steps.size() + " |");
        boolean complete = true;
        long total = 0;
        for (String moment : MOMENTS) {
            long kills = 0;
            for (String step : steps) {
                long atStep = kills(lines, moment, runbook + "/" + step);
                complete &= atStep >= MIN_KILLS_PER_MOMENT;
                kills += atStep;
            }
            cells.append(" ").append(kills).append(" |");
            total += kills;
        }
        return total == 0 ? Optional.empty() : Optional.of(cells + lastCells(lines, complete));
    }

    private static long kills(List<Line> lines, String moment, String step) {
        return lines.stream()
                .filter(line -> line.moment().equals(moment))
                .flatMap(line -> line.killed().stream())
                .filter(step::equals)
                .count();
    }

    private static Optional<String> randomCells(Fleet fleet, Store store, List<Line> lines) {
        List<Line> random = lines.stream()
                .filter(line -> line.store() == store && line.voyage().startsWith(fleet.voyage("random")))
                .toList();
        if (random.isEmpty()) {
            return Optional.empty();
        }
        int kills = random.stream().mapToInt(Line::deaths).sum();
        int interrupted = random.stream().mapToInt(line -> line.killed().size()).sum();
        long slowestMillis =
                random.stream().mapToLong(Line::slowestTakeOver).max().orElseThrow();
        String slowest = slowestMillis == 0 ? "" : "%d ms ".formatted(slowestMillis);
        return Optional.of(" %d | %d | %s|".formatted(kills, interrupted, slowest)
                + lastCells(random, kills >= MIN_RANDOM_KILLS.get(store)));
    }

    private static String lastCells(List<Line> lines, boolean complete) {
        return " `%s` %s".formatted(lines.get(0).version(), complete ? COMPLETE : "| no |");
    }

    private static String failures(String page, List<Line> results) {
        List<String> failures = new ArrayList<>(
                page.lines().filter(row -> row.startsWith(FAILURE)).toList());
        for (Line line : results) {
            String start = "%s`%s`".formatted(FAILURE, line.voyage());
            failures.removeIf(row -> row.startsWith(start));
            if (!line.faults().isEmpty()) {
                String faults = String.join("; ", line.faults()).replace('\n', ' ');
                failures.add("%s in version `%s`: %s".formatted(start, line.version(), faults));
            }
        }
        return failures.isEmpty() ? "No test failed when it last ran." : String.join("\n", failures);
    }
}
