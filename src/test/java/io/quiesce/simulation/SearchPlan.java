package io.quiesce.simulation;

import io.quiesce.simulation.Disturbance.Aim;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects the cases with one disturbance: each one once before each distinct change or wait. */
final class SearchPlan {

    /** Exercises on other shapes, with the disturbances to which the shape matters. Plain hosts also get all others at new steps. */
    private static final Map<String, String> VARIANTS = new TreeMap<>(Map.ofEntries(
            Map.entry("hosts+hooks/series", "command-fails"),
            Map.entry("hosts+single-copy/reboot", "application-moves|command-fails"),
            Map.entry("hosts+single-copy/shutdown", "application-moves|abort"),
            Map.entry("hosts+3+peer-health/reboot", "peer-.*|command-fails"),
            Map.entry("hosts+3+batches/patch-if-needed", "(peer-)?dies|command-fails"),
            Map.entry("ceph+batches+hooks/series", "peer-dies|abort"),
            Map.entry("ovs+4+hooks+one-volume/reboot", "peer-(dies|arakoon-down)"),
            Map.entry("ovs+one-volume/shutdown", "frozen-flush|extra-boots"),
            Map.entry("vxvm+3+hooks/reboot", "peer-dies|abort"),
            Map.entry("vcs+slow-start/switch", "peer-(dies|start-faults|groups-fault)|abort"),
            Map.entry("vcs+3+linked-groups/reboot", "peer-(dies|start-faults)|abort|command-fails|engine-dies"),
            Map.entry(
                    "vcs+database-group/reboot",
                    "(backup-hangs|groups-fault).*|(peer-)?dies|abort|command-fails|engine-dies|application-starts"),
            Map.entry("vcs+database-group/switch", "backup-hangs.*|abort"),
            Map.entry("vcs+clusterware/reboot", "backup-hangs|abort|command-fails"),
            Map.entry("scripts+4+hooks+slow-drain/reboot", "(peer-)?dies|abort|power-fails|command-fails")));

    /** How many drawn layouts of service groups are run undisturbed. */
    private static final int LAYOUTS = 20;

    private final Set<List<Object>> tried = new HashSet<>();

    /** The undisturbed cases whose moments are searched. A series costs more, so it gets only what the others have left. */
    static List<SingleCase> bases(Subject subject) {
        Shape shape = subject.usualShape();
        return Stream.concat(
                        shape.newModel(Clock.systemUTC()).allExercises().stream()
                                .sorted(Comparator.comparing(Exercise::isSeries))
                                .map(exercise -> SingleCase.undisturbed(shape, exercise.name())),
                        VARIANTS.keySet().stream()
                                .map(name -> (SingleCase) Case.parse(name))
                                .filter(each -> each.subject() == subject))
                .toList();
    }

    /** Each exercise in each shape, undisturbed. Batches concern only a series. */
    static List<SingleCase> everyShape(Subject subject) {
        Stream<Shape> drawn = IntStream.range(0, subject == Subject.VCS ? LAYOUTS : 0)
                .mapToObj(number -> new Shape(subject, 2 + number % 2, Set.of(), number));
        return Stream.concat(subject.shapes().stream(), drawn)
                .flatMap(shape -> shape.newModel(Clock.systemUTC()).allExercises().stream()
                        .filter(exercise -> !exercise.name().matches("later|battery-with-.*"))
                        .filter(exercise -> exercise.earlier().isEmpty() || !shape.has(Shape.Trait.HOOKS))
                        .filter(exercise -> exercise.isSeries() || !shape.has(Shape.Trait.BATCHES))
                        .map(exercise -> SingleCase.undisturbed(shape, exercise.name())))
                .toList();
    }

    /** The cases that disturb this undisturbed trial, without those that repeat an earlier one. */
    List<SingleCase> casesOf(Trial base) {
        Model model = base.world.model;
        Exercise exercise = base.played.exercise(model);
        List<Moment> moments = base.moments.stream()
                .filter(moment -> moment.isOnBattery == exercise.isOnBattery())
                .toList();
        Map<Object, Integer> visits = new HashMap<>();
        List<SingleCase> cases = new ArrayList<>();
        for (Moment moment : moments) {
            Place place = new Place(
                    base.played, exercise, moments, moment, visits.merge(moment.kind(exercise), 1, Integer::sum));
            for (Disturbance each : Case.disturbances(model)) {
                if (exercise.isOnBattery()
                        ? place.suitsOnBattery(each)
                        : place.suits(each) && tried.add(place.key(each))) {
                    String node = each.aim() == Aim.PEER || each.aim() == Aim.BETWEEN
                            ? model.peer(moment.nodeIn(model))
                            : moment.nodeIn(model);
                    cases.add(new SingleCase(
                            base.played.shape(), exercise.name(), moment.name, each.name(), node, List.of()));
                }
            }
        }
        return cases;
    }

    /** @param visit how often the exercise has come to a moment of this kind */
    private record Place(Case base, Exercise exercise, List<Moment> moments, Moment moment, int visit) {

        boolean suitsOnBattery(Disturbance disturbance) {
            List<Moment> landmarks = moments.stream()
                    .filter(each -> isFirstChange(each) || each.name.startsWith("Task_Survey"))
                    .toList();
            return Set.of(Exercise.BATTERY, Exercise.BATTERY_NODE_AWAY).contains(exercise.name())
                    && (landmarks.contains(moment)
                            || (exercise.earlier().isEmpty()
                                    && base.subject() != Subject.SITE
                                    && moment.suits(Aim.BATTERY)))
                    && disturbance.isTriedOnBattery(moment == landmarks.get(0));
        }

        boolean suits(Disturbance disturbance) {
            Aim aim = disturbance.aim();
            if (base.subject() == Subject.SITE) {
                // the steps of a site's clusters are searched with their own stacks
                return isFirstChange(moment) && visit == 1 && (aim == Aim.NODE || aim == Aim.RUN);
            }
            if (!exercise.earlier().isEmpty()) {
                // each of these runs is also searched alone
                return isFirstChange(moment) && disturbance.name().matches("peer-dies|abort|power-fails(-twice)?");
            }
            boolean isVariant = VARIANTS.containsKey(base.toString());
            return moment.suits(aim)
                    && (!isVariant
                            || base.subject() == Subject.HOSTS
                            || disturbance.name().matches(VARIANTS.get(base.toString())))
                    // during a wait, a node that hangs is much like one that has died
                    && (moment.isChange() || !disturbance.name().equals("hangs"))
                    && (visit == 1
                            || (visit == 2
                                    && exercise.isSeries()
                                    && EnumSet.of(Aim.PEER, Aim.BETWEEN, Aim.LIFE)
                                            .contains(aim)))
                    && (!Set.of(Disturbance.ABORT_OF_SERIES, Disturbance.PAUSE).contains(disturbance)
                            || exercise.isSeries())
                    && (!disturbance.name().equals("window-closes")
                            || exercise.name().equals("later"))
                    && switch (aim) {
                        case BATTERY -> false;
                        case BETWEEN -> exercise.isSeries();
                        case RUN -> !isVariant && isLandmark();
                        case FIRST -> !isVariant && isFirstChange(moment);
                        case PEER -> disturbance.name().equals("peer-dies") || isBeforeDisruption();
                        default -> true;
                    };
        }

        /** Cases with the same key repeat each other. */
        List<Object> key(Disturbance disturbance) {
            if (!exercise.earlier().isEmpty()) {
                return List.of(base, moment.name, disturbance.name());
            }
            if (disturbance.aim() == Aim.TRANSPORT) {
                return List.of(moment.name.replaceAll("-\\d+", ""), disturbance.name());
            }
            boolean isOwn = disturbance.name().matches(VARIANTS.getOrDefault(base.toString(), ""))
                    || (!VARIANTS.containsKey(base.toString()) && isPerRunbook(disturbance));
            return List.of(isOwn ? base : base.subject(), moment.kind(exercise), visit, disturbance.name());
        }

        /** Each runbook has its own plan, and its own way out of an abort. */
        private boolean isPerRunbook(Disturbance disturbance) {
            return disturbance == Disturbance.ABORT
                    ? isLandmark()
                            || moments.stream()
                                    .filter(Moment::isChange)
                                    .skip(1)
                                    .limit(1)
                                    .anyMatch(moment::equals)
                    : disturbance.aim() == Aim.PEER && moment.name.startsWith("Task_Approve");
        }

        /** Whether a run makes its first change here, waits for its time, or waits for a node that reboots. */
        private boolean isLandmark() {
            return moment.name.matches("(Task_RebootHosts.*|Task_RenewOldPlan-1)-waits") || isFirstChange(moment);
        }

        /** Only then do the finer faults of a peer matter. A whole shutdown does not ask who remains. */
        private boolean isBeforeDisruption() {
            return (!moment.isOfWholeCluster || exercise.isSeries())
                    && moments.stream().dropWhile(each -> each != moment).anyMatch(each -> each.suits(Aim.GUARD));
        }

        private boolean isFirstChange(Moment one) {
            return moments.stream()
                    .filter(each -> each.isChange() && each.run.equals(one.run))
                    .limit(1)
                    .anyMatch(one::equals);
        }
    }
}
