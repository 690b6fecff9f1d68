package io.quiesce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plays cases, goes on after a failure, and groups the failures by their kind. */
final class Search {

    private static final int MAX_MOVES = 2;
    private static final int MAX_LISTED = 4;

    private final Stage stage;
    private final Predicate<Case> selection;
    private final Map<String, List<Trial>> failures = new TreeMap<>();
    private final SearchPlan plan = new SearchPlan();
    private final Claims cases;
    private final Claims forks;
    private final Claims hazards;
    private final Claims loneHazards;
    private final long begun = System.nanoTime();
    private int played;

    /** @param shared the folder in which the JVMs note their work */
    Search(Stage stage, Predicate<Case> selection, Path shared) {
        this.cases = new Claims(shared.resolve("cases"));
        this.forks = new Claims(shared.resolve("forks"));
        this.hazards = new Claims(shared.resolve("hazards"));
        this.loneHazards = new Claims(shared.resolve("lone-hazards"));
        this.stage = stage;
        this.selection = selection;
    }

    Trial play(Case next) {
        Trial trial = stage.play(next);
        played++;
        cases.add(next.toString());
        trial.caused.forEach(kinds -> kinds.forEach(kinds.size() == 1 ? loneHazards::add : hazards::add));
        List<String> kinds =
                trial.violations.stream().map(Violation::kind).distinct().toList();

        kinds.forEach(kind -> failures.computeIfAbsent(next.subject() + ": " + kind, any -> new ArrayList<>())
                .add(trial));
        System.out.printf("simulation %4d s  %s %s%n", seconds(), next, kinds.isEmpty() ? "" : kinds);
        if (!kinds.isEmpty()) {
            System.out.println(trial.story());
        }
        return trial;
    }

    void seeds(Subject subject, int first, int count) {
        IntStream.range(first, first + count)
                .mapToObj(seed -> new SeededCase(subject, seed))
                .filter(this::claim)
                .forEach(this::play);
    }

    void sequences(Subject subject, int count) {
        IntStream.range(0, count)
                .mapToObj(seed -> Sequence.draw(subject, seed))
                .flatMap(List::stream)
                .filter(this::claim)
                .forEach(this::play);
    }

    /** Returns whether the case is selected, and no JVM has taken it yet. */
    boolean claim(Case next) {
        return selection.test(next) && cases.add(next.toString());
    }

    void everyShape(Subject subject) {
        SearchPlan.everyShape(subject).stream().filter(this::claim).forEach(this::play);
    }

    /** Each JVM plays the undisturbed cases itself, to learn their moments. */
    void everyMoment(Subject subject) {
        SearchPlan.bases(subject).forEach(base -> plan.casesOf(play(base)).forEach(this::explore));
    }

    /** Plays a case, and then once more for each other move at each question that is new. */
    private void explore(SingleCase first) {
        if (!claim(first)) {
            return;
        }
        for (Person.Fork fork : play(first).person.forks) {
            boolean isSearchedElsewhere = first.exerciseName().matches("battery.*|node-away")
                    || (first.subject() == Subject.SITE && fork.isInChild());
            if (fork.before().size() >= MAX_MOVES || isSearchedElsewhere) {
                return;
            }
            for (String move : fork.offered()) {
                if (!move.equals(Person.INSIST) && forks.add(key(first, fork, move))) {
                    List<String> moves = new ArrayList<>(fork.before());
                    moves.addAll(List.of(move, Person.INSIST));
                    explore(first.withMoves(moves));
                }
            }
        }
    }

    /** A wait, an abort or a retry in vain does the same whatever has failed. What can be done by hand depends on the shape. */
    private static String key(SingleCase first, Person.Fork fork, String move) {
        boolean isGeneral = Set.of(Person.LATER, Person.ABORT, "retry").contains(move);
        return String.join(
                " ",
                (move.equals(Person.BY_HAND) ? first.shape() : first.subject()).toString(),
                first.exerciseName().equals("shutdown") ? "cluster" : "node",
                fork.place(),
                isGeneral ? "" : fork.cause(),
                move);
    }

    /** A hazard that only occurs with others would let one guard hide behind another. */
    void assertEachHazardOccurredAlone() {
        assertThat(loneHazards.all())
                .as("the hazards that a disturbance has caused alone")
                .containsAll(hazards.all());
    }

    /** Prints how many cases all JVMs have taken of each stack and exercise. */
    void printCounts() {
        cases.all().stream()
                .map(name -> name.split("[+/]")[0] + "/" + name.split("/")[1])
                .collect(Collectors.groupingBy(exercise -> exercise, TreeMap::new, Collectors.counting()))
                .forEach((exercise, count) -> System.out.printf("simulation: %5d  %s%n", count, exercise));
        System.out.printf("simulation: %5d  in all%n", cases.all().size());
    }

    /** Fails with the count of each kind of failure, and the shortest story of each. */
    void assertClean() {
        String summary = "%d cases in %d s, %d kinds of failure".formatted(played, seconds(), failures.size());
        String report = failures.entrySet().stream()
                .map(kind -> describe(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining("\n\n", summary + "\n\n", ""));
        System.out.println("simulation: " + report);
        if (cases.all().isEmpty() || !failures.isEmpty()) {
            throw new AssertionError(report);
        }
    }

    private static String describe(String kind, List<Trial> trials) {
        String shortest = trials.stream()
                .map(Trial::story)
                .min(Comparator.comparing(String::length))
                .orElseThrow();
        List<Case> some =
                trials.stream().map(trial -> trial.played).limit(MAX_LISTED).toList();
        return "== %s (%d cases, such as %s)%n%s".formatted(kind, trials.size(), some, shortest);
    }

    private long seconds() {
        return Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    }
}
