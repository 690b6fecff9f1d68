package io.quiesce.simulation;

import io.quiesce.simulation.Disturbance.Aim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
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
    private final Set<String> explored = new HashSet<>();
    private final long begun = System.nanoTime();
    private int played;

    Search(Stage stage, Predicate<Case> selection) {
        this.stage = stage;
        this.selection = selection;
    }

    Trial play(Case next) {
        Trial trial = stage.play(next);
        played++;
        List<String> kinds =
                trial.violations.stream().map(Violation::kind).distinct().toList();
        boolean isNew = kinds.stream().anyMatch(kind -> !failures.containsKey(next.subject() + ": " + kind));
        kinds.forEach(kind -> failures.computeIfAbsent(next.subject() + ": " + kind, any -> new ArrayList<>())
                .add(trial));
        System.out.printf("simulation %4d s  %s %s%n", seconds(), next, kinds.isEmpty() ? "" : kinds);
        if (isNew) {
            System.out.println(trial.story());
        }
        return trial;
    }

    void seeds(Subject subject, int first, int count) {
        IntStream.range(first, first + count)
                .mapToObj(seed -> new SeededCase(subject, seed))
                .filter(selection)
                .forEach(this::play);
    }

    /** Tries each disturbance before each distinct change or wait, and each answer to each distinct question. */
    void everyMoment(Subject subject) {
        Model model = subject.newModel(stage.clock);
        Set<List<Object>> tried = new HashSet<>();
        // a series costs more, so it gets only what the runs for one node have left
        model.allExercises().stream()
                .filter(exercise -> !exercise.isOnBattery())
                .sorted(Comparator.comparing(Exercise::isSeries))
                .forEach(exercise -> everyMoment(subject, model, exercise, tried));
        model.allExercises().stream()
                .filter(Exercise::isOnBattery)
                .forEach(exercise -> onBattery(subject, model, exercise));
    }

    /** Nobody is there to make a move, so each case is played once. */
    private void onBattery(Subject subject, Model model, Exercise exercise) {
        List<Moment> moments = play(SingleCase.undisturbed(subject, exercise.name())).moments.stream()
                .filter(moment -> moment.isOnBattery && exercise.name().equals(Exercise.BATTERY))
                .toList();
        List<Moment> landmarks = moments.stream()
                .filter(moment -> beginnings(moments).contains(moment) || moment.name.startsWith("Task_Survey"))
                .toList();
        for (Moment moment : moments) {
            if (landmarks.contains(moment) || (subject != Subject.SITE && moment.suits(Aim.BATTERY))) {
                String node = moment.nodeIn(model);
                Case.disturbances(model).stream()
                        .filter(each -> each.isTriedOnBattery(moment == landmarks.get(0)))
                        .map(each -> new SingleCase(
                                subject,
                                exercise.name(),
                                moment.name,
                                each.name(),
                                each.aim() == Aim.PEER ? model.peer(node) : node,
                                List.of()))
                        .filter(selection)
                        .forEach(this::play);
            }
        }
    }

    private void everyMoment(Subject subject, Model model, Exercise exercise, Set<List<Object>> tried) {
        Map<Object, Integer> visits = new HashMap<>();
        List<Moment> moments = play(SingleCase.undisturbed(subject, exercise.name())).moments;
        for (Moment moment : subject == Subject.SITE ? beginnings(moments) : moments) {
            int visit = visits.merge(moment.kind(), 1, Integer::sum);
            for (Disturbance disturbance : Case.disturbances(model)) {
                boolean isPeer = disturbance.aim() == Aim.PEER;
                String scope = isPerExercise(disturbance, moment, moments) ? exercise.name() : "";
                if (moment.suits(disturbance.aim())
                        && disturbance.aim() != Aim.BATTERY
                        && (visit == 1 || (visit == 2 && isPeer && exercise.isSeries()))
                        && (disturbance.aim() != Aim.RUN || isLandmark(moment, moments))
                        && (subject != Subject.SITE
                                || EnumSet.of(Aim.NODE, Aim.RUN).contains(disturbance.aim())
                                || disturbance == Disturbance.ABORT)
                        && (disturbance != Disturbance.ABORT_OF_SERIES || exercise.isSeries())
                        && tried.add(List.of(moment.kind(), visit, disturbance.name(), scope))) {
                    String node = isPeer ? model.peer(moment.nodeIn(model)) : moment.nodeIn(model);
                    explore(new SingleCase(subject, exercise.name(), moment.name, disturbance.name(), node, List.of()));
                }
            }
        }
    }

    /** The first change of each run. The steps of a site's clusters are searched with their own stacks. */
    private static List<Moment> beginnings(List<Moment> moments) {
        Set<String> runs = new HashSet<>();
        return moments.stream()
                .filter(moment -> moment.isChange() && runs.add(moment.run))
                .toList();
    }

    /** Each runbook has its own plan, and its own way out of an abort. */
    private static boolean isPerExercise(Disturbance disturbance, Moment moment, List<Moment> moments) {
        return disturbance == Disturbance.ABORT
                ? isLandmark(moment, moments)
                        || moments.stream()
                                .filter(Moment::isChange)
                                .skip(1)
                                .limit(1)
                                .anyMatch(moment::equals)
                : disturbance.aim() == Aim.PEER && moment.name.startsWith("Task_Approve");
    }

    /** Whether a run makes its first change here, waits for its time, or waits for a node that reboots. */
    private static boolean isLandmark(Moment moment, List<Moment> moments) {
        return moment.name.matches("(Task_RebootHosts.*|Task_RenewOldPlan-1)-waits")
                || beginnings(moments).contains(moment);
    }

    /** Plays a case, and then once more for each other move at each question that is new. */
    private void explore(SingleCase first) {
        if (!selection.test(first)) {
            return;
        }
        for (Person.Fork fork : play(first).person.forks) {
            if (fork.before().size() < MAX_MOVES
                    && !fork.key().startsWith("after")
                    && explored.add(first.subject() + fork.key())) {
                for (String move : fork.offered()) {
                    if (!move.equals(Person.INSIST)) {
                        List<String> moves = new ArrayList<>(fork.before());
                        moves.addAll(List.of(move, Person.INSIST));
                        explore(first.withMoves(moves));
                    }
                }
            }
        }
    }

    /** Fails with the count of each kind of failure, and the shortest story of each. */
    void assertClean() {
        String summary = "%d cases in %d s, %d kinds of failure".formatted(played, seconds(), failures.size());
        String report = failures.entrySet().stream()
                .map(kind -> describe(kind.getKey(), kind.getValue()))
                .collect(Collectors.joining("\n\n", summary + "\n\n", ""));
        System.out.println("simulation: " + report);
        if (played == 0 || !failures.isEmpty()) {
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
