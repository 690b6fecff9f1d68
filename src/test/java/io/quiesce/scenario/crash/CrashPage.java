package io.quiesce.scenario.crash;

import io.quiesce.scenario.crash.CrashResults.Line;
import io.quiesce.scenario.crash.CrashScenario.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Writes {@code docs/crash-matrix.md}. Each table shows the last version with complete results. */
final class CrashPage {

    private static final Path PAGE = Path.of("docs/crash-matrix.md");
    private static final List<String> MOMENTS = List.of("before", "during", "after");
    private static final int MIN_IN_A_CELL = 3;
    private static final int MIN_AT_ANY_TIME = 500;
    private static final int MIN_WITH_TWO_ENGINES = 100;

    private CrashPage() {}

    static synchronized void write(CrashResults results) throws IOException {
        Files.writeString(PAGE, text(results.all(), results.version()));
    }

    /** @param all the results of all versions, oldest first */
    static String text(List<Line> all, String currentVersion) {
        String randomTableVersion = lastCompleteVersion(
                all,
                currentVersion,
                lines -> enginesKilled(randomVoyages(lines)) >= MIN_AT_ANY_TIME
                        && enginesKilled(of(randomVoyages(lines), Store.TWO_ENGINES)) >= MIN_WITH_TWO_ENGINES);
        StringBuilder page = new StringBuilder();
        page.append(
                """
                # Crash matrix

                `mvn -Pcrash verify` generates this page. Its tests kill the packaged jar by SIGKILL and start it again.
                Two or four runs were active at a time. The lab ran in a separate process, which was not killed.

                A voyage is one such test. It counts only if all of this was true afterwards:

                * Its effects on the hosts were the same as when nobody harms the engine.
                * Each run had ended as it does without a kill.
                * Nothing was left on the hosts: no snapshots, test files or job directories.
                * No lease was held, and no work was open.
                * Every command that a host had received stood in the transcript.

                Any other voyage is named at the end.

                The full test takes hours, and its results apply to one version of the product. The digest `%s` names the product that was tested
                last. It is a digest of `src/main`, `src/lab`, `processes` and `forms` without the pages of runs. Each table shows
                the last version with complete results.

                ## At each step

                *Before*: the step is claimed and has sent nothing. *During*: a command was sent or answered.
                That command is the first act, if the step has one. A step without commands has not committed its result.
                *After*: the step is over, and its result is not yet stored. `2 + 1` means two kills on H2 and one on PostgreSQL.

                """
                        .formatted(currentVersion));
        for (Fleet fleet : Fleet.values()) {
            String version = lastVersion(all, currentVersion, fleet);
            appendStepTables(page, fleet, version, faultlessLines(all, version));
        }
        page.append("## At any time%n%nVersion `%s`.%n%n".formatted(randomTableVersion));
        appendRandomKills(page, randomVoyages(faultlessLines(all, randomTableVersion)));
        appendTotals(page, all, currentVersion);
        return page.toString();
    }

    private static String lastCompleteVersion(List<Line> all, String currentVersion, Predicate<List<Line>> whole) {
        List<String> versions =
                new ArrayList<>(all.stream().map(Line::version).distinct().toList());
        Collections.reverse(versions);
        return versions.stream()
                .filter(version -> whole.test(faultlessLines(all, version)))
                .findFirst()
                .orElse(currentVersion);
    }

    /** The version with the fewest gaps in the tables of a fleet; of several, the newest. */
    private static String lastVersion(List<Line> all, String currentVersion, Fleet fleet) {
        long fewest = all.stream()
                .map(Line::version)
                .distinct()
                .mapToLong(version ->
                        missingKills(fleet, faultlessLines(all, version)).sum())
                .min()
                .orElse(0);
        return lastCompleteVersion(
                all, currentVersion, lines -> missingKills(fleet, lines).sum() == fewest);
    }

    private static List<Line> faultlessLines(List<Line> all, String version) {
        return all.stream()
                .filter(line -> line.version().equals(version) && line.faults().isEmpty())
                .toList();
    }

    private static List<Line> randomVoyages(List<Line> lines) {
        return lines.stream().filter(line -> line.voyage().contains("random")).toList();
    }

    private static List<Line> of(List<Line> lines, Store store) {
        return lines.stream().filter(line -> line.store() == store).toList();
    }

    private static int enginesKilled(List<Line> lines) {
        return lines.stream().mapToInt(Line::deaths).sum();
    }

    /** For each cell of a fleet's tables, the number of kills that it lacks. */
    private static LongStream missingKills(Fleet fleet, List<Line> lines) {
        return fleet.steps().stream()
                .flatMap(step -> MOMENTS.stream().map(moment -> count(lines, moment, step)))
                .mapToLong(times -> Math.max(0, MIN_IN_A_CELL - times));
    }

    private static void appendStepTables(StringBuilder page, Fleet fleet, String version, List<Line> lines) {
        for (String runbook : fleet.runbooks()) {
            page.append(
                    "### `%s`%n%nVersion `%s`.%n%n| process | step | before | during | after |%n|---|---|---|---|---|%n"
                            .formatted(runbook, version));
            for (String step : CrashResults.steps(runbook)) {
                String[] words = step.split("/");
                page.append("| `%s` | `%s` |".formatted(words[0], words[1]));
                for (String moment : MOMENTS) {
                    page.append(" %d + %d |"
                            .formatted(
                                    count(of(lines, Store.H2), moment, runbook + "/" + step),
                                    count(of(lines, Store.POSTGRESQL), moment, runbook + "/" + step)));
                }
                page.append('\n');
            }
            page.append('\n');
        }
        long incompleteCells =
                missingKills(fleet, lines).filter(kills -> kills > 0).count();
        page.append(
                incompleteCells == 0
                        ? "Each cell of these tables counts at least three.\n\n"
                        : "%d cells of these tables count less than three: this part is not complete.%n%n"
                                .formatted(incompleteCells));
    }

    private static void appendRandomKills(StringBuilder page, List<Line> random) {
        page.append(
                """
                | | engines killed | runs that were in a step then | slowest take-over |
                |---|---|---|---|
                """);
        for (Store store : Store.values()) {
            List<Line> lines = of(random, store);
            long slowest = lines.stream().mapToLong(Line::slowestTakeOver).max().orElse(0);
            page.append("| %s | %d | %d | %s |%n"
                    .formatted(
                            Map.of(
                                            Store.H2, "one engine on an H2 file",
                                            Store.POSTGRESQL, "one engine on PostgreSQL",
                                            Store.TWO_ENGINES, "one of two engines on PostgreSQL")
                                    .get(store),
                            enginesKilled(lines),
                            lines.stream()
                                    .mapToInt(line -> line.killed().size())
                                    .sum(),
                            slowest == 0 ? "" : "%.1f s".formatted(slowest / 1000.0)));
        }
        page.append("%nSteps that these kills interrupted, with counts:%n%n".formatted());
        Map<String, Integer> killsByStep = new TreeMap<>();
        random.stream()
                .flatMap(line -> line.killed().stream())
                .forEach(step -> killsByStep.merge(step, 1, Integer::sum));
        killsByStep.forEach((step, times) -> page.append("* `%s`: %d%n".formatted(step, times)));
    }

    private static void appendTotals(StringBuilder page, List<Line> all, String currentVersion) {
        page.append(
                """

                ## In all

                | version | voyages | engines killed | voyages that went wrong |
                |---|---|---|---|
                """);
        for (String version : all.stream().map(Line::version).distinct().toList()) {
            List<Line> lines =
                    all.stream().filter(line -> line.version().equals(version)).toList();
            page.append("| `%s`%s | %d | %d | %d |%n"
                    .formatted(
                            version,
                            version.equals(currentVersion) ? ", today's" : "",
                            lines.size(),
                            enginesKilled(lines),
                            lines.size() - faultlessLines(all, version).size()));
        }
        List<Line> bad = all.stream().filter(line -> !line.faults().isEmpty()).toList();
        page.append(
                bad.isEmpty()
                        ? "\nNo act was done twice, no run was lost, none was stuck.\n"
                        : "\nWhat went wrong:\n\n");
        bad.forEach(line -> page.append("* `%s`, %s, %d engines killed: %s%n"
                .formatted(line.version(), line.voyage(), line.deaths(), String.join("; ", line.faults()))));
    }

    private static long count(List<Line> lines, String moment, String step) {
        return lines.stream()
                .filter(line -> line.moment().equals(moment))
                .flatMap(line -> line.killed().stream())
                .filter(step::equals)
                .count();
    }
}
