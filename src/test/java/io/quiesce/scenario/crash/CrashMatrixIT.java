package io.quiesce.scenario.crash;

import static io.quiesce.scenario.crash.CrashResults.UNHARMED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.crash.CrashResults.Line;
import io.quiesce.scenario.crash.CrashScenario.Plan;
import io.quiesce.scenario.crash.CrashScenario.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Kills the engine at each moment of each step of the shipped runbooks, and at random times.
 * Compares the effects on the hosts with those of an unharmed engine. This takes hours; {@code mvn -Pcrash verify}
 * resumes where it stopped. {@code -Dvoyages=REGEX} selects voyages by name.
 */
@Tag(Part.CRASH)
class CrashMatrixIT {

    private static final int MAX_REPEATS = 3;
    private static final String ONLY = System.getProperty("voyages", ".*");

    private final CrashResults results = new CrashResults();
    private final ExecutorService executor = Executors.newFixedThreadPool(Integer.getInteger("voyages.at.once", 2));

    /** How engines are killed: once at each step, at this moment. */
    private enum Round {
        BEFORE("BEFORE", 0, Store.H2, "before"),
        JUST_BEGUN("BEFORE", 15, Store.POSTGRESQL, "before"),
        BEGUN("BEFORE", 60, Store.H2, "before"),
        SENT("SENT", 0, Store.H2, "during"),
        ANSWERED("ANSWERED", 0, Store.POSTGRESQL, "during"),
        WRITING("ANSWERED", 10, Store.H2, "during"),
        AFTER("AFTER", 0, Store.H2, "after"),
        KEPT("AFTER", 15, Store.POSTGRESQL, "after"),
        MOVED("AFTER", 60, Store.H2, "after");

        private final String moment;
        private final int pauseMillis;
        private final Store store;
        private final String column;

        Round(String moment, int pauseMillis, Store store, String column) {
            this.moment = moment;
            this.pauseMillis = pauseMillis;
            this.store = store;
            this.column = column;
        }

        private Plan plan(Line unharmed, Set<String> only) {
            return new Plan(moment, pauseMillis, unharmed.acting(), only, false, 0, store, ordinal());
        }
    }

    /** Voyages whose engines are killed at random times, {@code deaths} times in each. */
    private record Random(String name, Store store, int number, int deaths) {}

    private static final List<Random> RANDOM = List.of(
            new Random("random", Store.H2, 3, 100),
            new Random("random on PostgreSQL", Store.POSTGRESQL, 1, 100),
            new Random("random with two engines", Store.TWO_ENGINES, 4, 26));

    @TestFactory
    Stream<DynamicTest> nothingIsLostAndNothingIsDoneTwice() throws IOException {
        CrashPage.write(results);
        List<DynamicTest> tests = new ArrayList<>();
        for (Fleet fleet : Fleet.values()) {
            tests.addAll(voyagesOf(fleet));
        }
        return tests.stream();
    }

    /** The selected voyages of a fleet, after the unharmed one with which they are compared. */
    private List<DynamicTest> voyagesOf(Fleet fleet) {
        Map<String, Function<Line, Line>> voyages = new LinkedHashMap<>();
        for (Random random : RANDOM) {
            for (int number = 1; number <= random.number(); number++) {
                String name = random.name() + " " + number;
                Plan plan = new Plan("RANDOM", 0, Set.of(), Set.of(), false, random.deaths(), random.store(), number);
                voyages.put(name, unharmed -> resultOf(fleet, name, plan, ""));
            }
        }
        for (Round round : Round.values()) {
            voyages.put(round.name(), unharmed -> resultOf(fleet, round, unharmed));
        }
        voyages.keySet().removeIf(name -> !fleet.voyage(name).matches(ONLY));
        if (voyages.isEmpty() && !fleet.voyage(UNHARMED).matches(ONLY)) {
            return List.of();
        }
        Future<Line> unharmed = executor.submit(() -> resultOf(fleet, UNHARMED, Plan.unharmed(Store.H2), ""));
        List<DynamicTest> tests = new ArrayList<>(List.of(test(fleet.voyage(UNHARMED), unharmed)));
        voyages.forEach((name, voyage) ->
                tests.add(test(fleet.voyage(name), executor.submit(() -> voyage.apply(unharmed.get())))));
        return tests;
    }

    private static DynamicTest test(String name, Future<Line> voyage) {
        return DynamicTest.dynamicTest(name, () -> {
            try {
                assertThat(voyage.get().faults()).isEmpty();
            } catch (ExecutionException e) {
                throw e.getCause();
            }
        });
    }

    /** Runs a round, and repeats it for the steps that were not reached or ended before the kill. */
    private Line resultOf(Fleet fleet, Round round, Line unharmed) {
        Line line = resultOf(fleet, round.name(), round.plan(unharmed, Set.of()), round.column);
        Set<String> missed = without(fleet.steps(), line.killed());
        for (int time = 1; time <= MAX_REPEATS && line.faults().isEmpty() && !missed.isEmpty(); time++) {
            line = resultOf(fleet, round.name() + " again " + time, round.plan(unharmed, missed), round.column);
            missed = without(missed, line.killed());
        }
        return line;
    }

    private static Set<String> without(Collection<String> steps, List<String> killed) {
        Set<String> rest = new TreeSet<>(steps);
        killed.forEach(rest::remove);
        return rest;
    }

    private Line resultOf(Fleet fleet, String name, Plan plan, String column) {
        try {
            Optional<Line> before = results.done(fleet.voyage(name));
            return before.isPresent() ? before.get() : travel(fleet, fleet.voyage(name), plan, column);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Line travel(Fleet fleet, String name, Plan plan, String column) throws IOException {
        Path own = Files.createTempDirectory(
                Files.createDirectories(Path.of("target/voyages").toAbsolutePath()), "voyage");
        CrashScenario.Result result;
        try (CrashScenario voyage = new CrashScenario(own, fleet.routes(), plan)) {
            result = voyage.go();
        }
        List<String> faults = new ArrayList<>(new TreeSet<>(result.faults()));
        results.done(fleet.voyage(UNHARMED))
                .ifPresent(unharmed -> faults.addAll(differences(unharmed.effects(), result.effects())));
        if (faults.isEmpty()) {
            remove(own);
        } else {
            faults.add("what is left of it: " + own);
        }
        Line line = results.add(name, plan.store(), column, result, faults);
        CrashPage.write(results);
        return line;
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        }
    }

    static List<String> differences(Map<String, Long> unharmed, Map<String, Long> killed) {
        List<String> differences = new ArrayList<>();
        Set<String> all = new TreeSet<>(unharmed.keySet());
        all.addAll(killed.keySet());
        for (String effect : all) {
            long expected = unharmed.getOrDefault(effect, 0L);
            long found = killed.getOrDefault(effect, 0L);
            if (found != expected) {
                differences.add("%s: %d times, %d when nobody harms it".formatted(effect, found, expected));
            }
        }
        return differences;
    }

    @Test
    void effectsThatDifferAreNamed() {
        assertThat(differences(Map.of("n: off", 1L, "n: asked", 1L), Map.of("n: off", 2L)))
                .containsExactly(
                        "n: asked: 0 times, 1 when nobody harms it", "n: off: 2 times, 1 when nobody harms it");
    }

    @AfterEach
    void end() {
        executor.shutdownNow();
    }
}
