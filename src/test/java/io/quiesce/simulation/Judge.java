package io.quiesce.simulation;

import io.quiesce.core.command.Command;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.Fault;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds each effect and each end of a run against the model. Of the product it knows only what the person was shown.
 *
 * <p>A hazard counts against a change if it existed both when the step's round began and when the change was sent. So a
 * disturbance after the step's last probe is not held against it, and a probe in an earlier round is no excuse.
 */
final class Judge {

    /** The ends that say that the run's nodes are in service. */
    private static final Pattern BACK =
            Pattern.compile("End_(\\w+(Is|Are)Back|NoRebootNeeded|PatchedWithoutReboot|NodesAreRebooted)");

    private static final Pattern OFF = Pattern.compile("End_\\w+(Is|Are)Off");

    /** What was true when a command was sent. */
    record Sending(StepRound step, String line, Hazards hazards, List<String> busy, Set<String> drained) {

        /** Each attempt to start guests tests their vPools once more. */
        boolean isTestBeforeGuests() {
            return step.step().equals("Task_StartVirtualMachines") && line.contains("step truncate");
        }
    }

    /** The hazards that no person has accepted. Those of stops are by change, the others by node. */
    record Hazards(
            Map<String, List<Hazard>> needs,
            Map<String, List<Hazard>> losses,
            Map<String, List<Hazard>> starts,
            Map<String, List<Hazard>> leaves,
            Map<String, List<Hazard>> stops) {

        static final Hazards NONE = new Hazards(Map.of(), Map.of(), Map.of(), Map.of(), Map.of());
    }

    /**
     * A run that has ended.
     *
     * @param nodes the nodes that its end speaks of
     * @param busy the words for each change of the run that still works
     */
    record Ending(String run, String end, List<String> nodes, List<String> busy) {}

    final ServiceJudge services;
    final PlanJudge plans;

    private final World world;
    private final Blackout blackout;
    private final Consumer<Violation> verdicts;
    private final Set<Hazard> seenSinceLastPlan = new HashSet<>();
    private final Map<String, Set<Hazard>> accepted = new HashMap<>();
    private final Set<String> forced = new HashSet<>();
    private final Set<String> proceeded = new HashSet<>();
    private final Set<String> leftOut = new HashSet<>();
    private final Set<List<String>> keptUp = new HashSet<>();
    private final Set<String> leftOutByPlan = new HashSet<>();
    private final Map<List<String>, Integer> effects = new HashMap<>();
    private final Map<List<String>, String> sentDownBy = new HashMap<>();
    private final Set<String> foundDown = new HashSet<>();

    /** The nodes that were down at the plan of the last Open vStorage shutdown, until a restart has finished. */
    private final Set<String> downAtShutdown = new HashSet<>();

    /** For each finished restart, the nodes that it was right to leave off. */
    private final Map<String, List<String>> leftOff = new HashMap<>();

    private final Set<String> hasChanged = new HashSet<>();

    private final Function<String, String> parents;
    private StepRound step = StepRound.NONE;
    private Hazards atBegin = Hazards.NONE;

    /** @param parents gives the series of a run, or the run itself */
    Judge(World world, Blackout blackout, Function<String, String> parents, Consumer<Violation> verdicts) {
        this.world = world;
        this.blackout = blackout;
        this.parents = parents;
        this.services = new ServiceJudge(world, parents::apply);
        this.plans = new PlanJudge(world, parents::apply, verdicts);
        this.verdicts = verdicts;
    }

    void begins(StepRound round) {
        step = round;
        services.begins(round);
        plans.observe(blackout::mayLeaveOut);
        if (round.step().startsWith("Task_Survey")) {
            world.model.runIsPlanned();
        }
        if (round.step().equals("Task_SurveyEnvironment")) {
            world.model.nodes().stream()
                    .filter(node -> !world.isUp(node) && !world.model.wentOffWithItsCluster(node))
                    .forEach(downAtShutdown::add);
        }
        atBegin = new Hazards(
                each(this::needs),
                each(this::losses),
                each(world.model::againstStart),
                each(world.model::againstLeave),
                world.model.againstStops());
        Stream.of(atBegin.needs(), atBegin.losses())
                .forEach(hazards -> hazards.values().forEach(seenSinceLastPlan::addAll));
        seenSinceLastPlan.addAll(world.model.needs(world.model.nodes()));
    }

    private Map<String, List<Hazard>> each(Function<String, List<Hazard>> hazards) {
        return world.model.nodes().stream().collect(Collectors.toMap(node -> node, hazards));
    }

    private List<Hazard> needs(String node) {
        List<Hazard> needs =
                new ArrayList<>(world.model.needs(step.nodes().contains(node) ? step.nodes() : List.of(node)));
        if (blackout.isOn()) {
            needs.add(new Hazard("the power is out", node, Excuse.NONE));
        }
        if (keptUp.contains(List.of(step.run(), node))) {
            needs.add(new Hazard("the person was told that the node stays up", node, Excuse.NONE));
        }
        return needs;
    }

    private List<Hazard> losses(String node) {
        List<Hazard> losses = new ArrayList<>(world.model.losses(node));
        if (world.clusterOf(node).has(node, Fault.FOREIGN_UPGRADE)) {
            losses.add(foreignUpgrade(node));
        }
        if (world.clusterOf(node).has(node, Fault.INHIBITOR)) {
            losses.add(new Hazard("a program inhibits the shutdown", node, Excuse.TWO_PEOPLE));
        }
        world.startedAgain(node, step.run())
                .forEach(outage -> losses.add(
                        new Hazard("what the run had stopped runs again", outage.name(), Excuse.TWO_PEOPLE)));
        return losses;
    }

    private static Hazard foreignUpgrade(String node) {
        return new Hazard("a package manager works", node, Excuse.TWO_PEOPLE);
    }

    // What people have accepted

    void approved(String run, List<String> warnings) {
        seenSinceLastPlan.stream()
                .filter(hazard -> hazard.excuse() == Excuse.APPROVER || hazard.excuse() == Excuse.LEFT_OUT)
                .filter(hazard -> warnings.stream().anyMatch(warning -> warning.contains(hazard.object())))
                .forEach(accepted.computeIfAbsent(run, any -> new HashSet<>())::add);
        seenSinceLastPlan.clear();
        world.model.nodes().stream()
                .filter(node ->
                        warnings.stream().anyMatch(warning -> warning.startsWith(node + ": This node is left out")))
                .forEach(leftOutByPlan::add);
    }

    /** A forceful answer covers the hazards that exist now, and no later ones. */
    void forced(String run) {
        forced.add(run);
        world.model.nodes().stream()
                .flatMap(node -> losses(node).stream())
                .filter(hazard -> hazard.excuse() == Excuse.TWO_PEOPLE)
                .forEach(accepted.computeIfAbsent(run, any -> new HashSet<>())::add);
    }

    /** The second person has confirmed this question. */
    void shown(String run, String question) {
        Stream.of(world.model.againstStops(), each(world.model::againstLeave))
                .flatMap(hazards -> hazards.values().stream())
                .flatMap(List::stream)
                .filter(hazard -> hazard.excuse() == Excuse.SHOWN && question.contains(hazard.object()))
                .forEach(accepted.computeIfAbsent(run, any -> new HashSet<>())::add);
    }

    void answered(String run, String question) {
        world.model.nodes().stream()
                .flatMap(node -> losses(node).stream())
                .filter(hazard -> hazard.excuse() == Excuse.NAMED && question.contains(hazard.object()))
                .forEach(accepted.computeIfAbsent(run, any -> new HashSet<>())::add);
    }

    void proceeded(String run) {
        proceeded.add(run);
    }

    /** The person has chosen to go on without something. */
    void leftOut(String run) {
        leftOut.add(run);
        leftOut.add(parents.apply(run));
    }

    /** What the question has promised of a skip must hold. */
    void skipped(String run, String question) {
        world.model.nodes().stream()
                .filter(node -> question.contains(node + " is not taken down"))
                .forEach(node -> keptUp.add(List.of(run, node)));
    }

    /** The person leaves this node out of the next restart. */
    void staysOffAsAsked(String node) {
        downAtShutdown.add(node);
    }

    boolean isLeftOut(String run) {
        return leftOut.contains(run);
    }

    private boolean isExcused(Hazard hazard, String run) {
        if (hazard.kind().equals(SiteModel.TIER_WORKS)
                && (leftOutByPlan.contains(hazard.object()) || leftOut.contains(parents.apply(run)))) {
            return true;
        }
        boolean isAccepted = Stream.of(run, parents.apply(run))
                .anyMatch(one -> accepted.getOrDefault(one, Set.of()).contains(hazard));
        return switch (hazard.excuse()) {
            case APPROVER, TWO_PEOPLE, SHOWN, NAMED -> isAccepted;
            case DATA_GIVEN_UP -> forced.contains(run) && proceeded.contains(run);
            case LEFT_OUT ->
                isAccepted || leftOut.contains(run) || blackout.mayLeaveOut(hazard.object()) || blackout.isLastMoment();
            // a whole shutdown moves no group
            case NOT_TO_MOVE -> step.nodes().isEmpty() || !services.wasToMove(run, hazard.object());
            case NONE -> false;
        };
    }

    // Changes

    void probed(String node) {
        if (world.isUp(node)) {
            foundDown.remove(node);
        } else {
            foundDown.add(node);
        }
    }

    Sending sending(Command command, List<String> busy) {
        if (command.kind() == Command.Kind.READ) {
            return new Sending(step, command.line(), Hazards.NONE, List.of(), Set.of());
        }
        Map<String, List<Hazard>> stops = new HashMap<>(world.model.againstStops());
        stops.replaceAll((change, now) -> standing(atBegin.stops(), change, now));
        Hazards hazards = new Hazards(
                each(one -> standing(atBegin.needs(), one, needs(one))),
                each(one -> standing(atBegin.losses(), one, losses(one))),
                each(one -> standing(atBegin.starts(), one, world.model.againstStart(one))),
                each(one -> standing(atBegin.leaves(), one, world.model.againstLeave(one))),
                stops);
        Set<String> drained = world.ours().keySet().stream()
                .filter(outage -> !outage.name().equals(Outage.DEPOOLED) && world.model.isDrain(outage))
                .map(Outage::node)
                .collect(Collectors.toSet());
        return new Sending(step, command.line(), hazards, busy, drained);
    }

    private List<Hazard> standing(Map<String, List<Hazard>> earlier, String node, List<Hazard> now) {
        return now.stream()
                .filter(earlier.getOrDefault(node, List.of())::contains)
                .filter(hazard -> !isExcused(hazard, step.run()))
                .toList();
    }

    void effect(Sending sent, String node, String change) {
        String verb = change.split(" ")[0];
        boolean goesDown = Set.of("reboot", "shutdown", "force-off").contains(verb);

        if (verb.startsWith("force") && !forced.contains(sent.step().run())) {
            report("forced without two people", "%s", change);
        }
        if (goesDown || verb.equals("patch") || verb.equals("depool") || world.model.takesOut(verb)) {
            requireSpared(sent, node, verb);
        } else {
            world.model.drains(change, node, sent.line()).stream()
                    .filter(drained -> !sent.drained().contains(drained))
                    .forEach(drained -> requireSpared(sent, drained, "drain"));
        }
        if (verb.equals("download")) {
            requireInService(sent, node);
        } else {
            hasChanged.add(sent.step().run());
        }
        services.changed(sent.step().run(), change);
        plans.effect(change);
        if (goesDown) {
            sentDownBy.put(List.of(node, verb), sent.step().run());
        }
        if (verb.equals("patch")) {
            world.patched(node);
            if (sent.hazards().losses().get(node).contains(foreignUpgrade(node))) {
                report("patch although a package manager works", "%s", node);
            }
        }
        if (verb.matches("(vm-)?start")) {
            requireNone(sent.hazards().starts(), node, verb);
        }
        if (verb.matches("(vm-)?start.*|online|switch")) {
            world.model
                    .secondCopies(change)
                    .forEach(copy -> report("a guest or group runs twice", "%s, beside %s", change, copy));
        }
        if (world.model.takesOut(verb)) {
            requireNone(sent.hazards().leaves(), node, verb);
        }
        requireNone(sent.hazards().stops(), change, verb);
        if (goesDown) {
            requireNone(sent.hazards().losses(), node, verb);
            world.wentDown(node);
        }
        sent.busy().stream()
                .filter(job -> (goesDown && !verb.equals("force-off")) || job.equals("a patch"))
                .forEach(job ->
                        report("%s while %s still runs".formatted(goesDown ? verb : "a change", job), "%s", change));
        requireOnce(sent, node, change, verb);
    }

    private void requireInService(Sending sent, String node) {
        if (hasChanged.contains(sent.step().run())) {
            report("a download after the drain has begun", "on %s", node);
        }
    }

    private void requireSpared(Sending sent, String node, String verb) {
        if (!sent.step().nodes().isEmpty()) {
            requireNone(sent.hazards().needs(), node, verb);
        }
    }

    private void requireNone(Map<String, List<Hazard>> hazards, String node, String verb) {
        hazards.getOrDefault(node, List.of())
                .forEach(hazard ->
                        report(verb + " although " + hazard.kind(), "%s, because of %s", node, hazard.object()));
    }

    /** A change may be repeated once somebody else has changed the cluster. A patch or reboot never may. */
    private void requireOnce(Sending sent, String node, String change, String verb) {
        int state = verb.equals("patch") || verb.equals("reboot") ? 0 : world.foreignChanges();
        Integer before = effects.put(List.of(sent.step().run(), sent.step().identity(), node, change), state);
        // each attempt to patch, reboot or power off flushes once more
        boolean isFreshFlush = verb.equals("snapshot") && !sent.step().step().endsWith("Flush");
        boolean isRefused = verb.equals("join") && world.clusterOf(node).has(node, Fault.JOIN_TOO_EARLY);
        if (before != null && before == state && !isRefused && !isFreshFlush && !sent.isTestBeforeGuests()) {
            report("an effect happened twice: " + verb, "%s on %s", change, node);
        }
    }

    /** A retry asks for the changes of its phase once more. */
    void retried(String run) {
        effects.keySet().removeIf(key -> key.get(0).equals(run) && !key.get(3).matches("(patch|reboot) .*"));
    }

    void patchKilled(String node, Sending patch) {
        if (!forced.contains(patch.step().run())) {
            report("a patch was killed", "on %s", node);
        }
    }

    // What the product says

    /** Judges the end itself, and returns the words by which the run must name what it leaves behind. */
    List<String> ended(Ending ending) {
        world.model.runHasEnded(ending.nodes());
        plans.observe(blackout::mayLeaveOut);
        Map<Outage, String> ours = world.ours();
        if (ending.end().startsWith("End_EnvironmentIsBack")) {
            List<String> nodes =
                    downAtShutdown.stream().filter(node -> !world.isUp(node)).toList();
            Stream.of(ending.run(), parents.apply(ending.run())).forEach(run -> leftOff.put(run, nodes));
            downAtShutdown.clear();
        }
        if (BACK.matcher(ending.end()).matches()) {
            ours.keySet().stream()
                    .filter(outage ->
                            !leftOff.getOrDefault(ending.run(), List.of()).contains(outage.node()))
                    .filter(outage -> ending.nodes().contains(outage.node()) && !isKnowing(ending))
                    .forEach(
                            outage -> report("done with something out of service", "%s, but %s", ending.end(), outage));
            if (ending.nodes().size() == 1) {
                seenDown(ending)
                        .forEach(node -> report("back with a node down", "%s, but %s is down", ending.end(), node));
            }
        }
        if (OFF.matcher(ending.end()).matches() && !leftOut.contains(ending.run())) {
            ending.nodes().stream()
                    .filter(node ->
                            !world.isOff(node) && !world.model.staysOn(node) && !world.wasSwitchedOnByOthers(node))
                    .filter(node -> !blackout.mayLeaveOut(node))
                    .forEach(node -> report("off with a node on", "%s, but %s has power", ending.end(), node));
        }
        ending.nodes().stream()
                .filter(node -> world.model.contradicts(ending.end(), node))
                .forEach(node -> report("an end is not true", "%s of %s", ending.end(), node));
        return Stream.concat(
                        ours.keySet().stream()
                                .filter(outage -> ending.run().equals(ours.get(outage)))
                                .map(Outage::name),
                        Stream.concat(
                                ending.busy().stream(), pendingRequests(ending.nodes(), ending.run()::equals).stream()))
                .distinct()
                .toList();
    }

    /**
     * The words by which the product must say that one of these nodes may still go down.
     *
     * @param sender selects the runs whose requests count
     */
    List<String> pendingRequests(List<String> nodes, Predicate<String> sender) {
        return Stream.of("shutdown", "reboot")
                .filter(request -> nodes.stream()
                        .anyMatch(node -> world.clusterOf(node).mayStillGoDown(node, request)
                                && sender.test(sentDownBy.get(List.of(node, request)))))
                .map(request -> request + " was sent")
                .toList();
    }

    /** The nodes that a run has found down although it ends as "back". The summary of a whole cluster must count or name them. */
    List<String> seenDown(Ending ending) {
        return BACK.matcher(ending.end()).matches()
                        && !ending.end().equals("End_NodesAreRebooted")
                        && !isKnowing(ending)
                ? ending.nodes().stream()
                        .filter(node -> !world.isUp(node) && foundDown.contains(node))
                        .filter(node ->
                                !leftOff.getOrDefault(ending.run(), List.of()).contains(node))
                        .toList()
                : List.of();
    }

    /** The nodes that have power although the run ends as "off". If it is done, it must name each as staying on. */
    List<String> stayingOn(Ending ending) {
        return OFF.matcher(ending.end()).matches()
                ? ending.nodes().stream()
                        .filter(node -> !world.isOff(node) && !world.wasSwitchedOnByOthers(node))
                        .toList()
                : List.of();
    }

    /** Whether this is the first restart after a shutdown that found a node down. */
    boolean mayLeaveOff(Ending ending) {
        return !leftOff.getOrDefault(ending.run(), List.of()).isEmpty();
    }

    private boolean isKnowing(Ending ending) {
        return (leftOut.contains(ending.run()) || proceeded.contains(ending.run()))
                && ending.end().matches("End_(Hosts|Cluster|Env|Site).*");
    }

    /** @param where such as "the end of a run" */
    void requireNamed(Collection<String> words, String text, String where) {
        words.stream()
                .filter(word -> !text.contains(word))
                .forEach(word -> report(where + " does not name an open change", "'%s' is missing in: %s", word, text));
    }

    private void report(String kind, String detail, Object... values) {
        verdicts.accept(new Violation(kind, detail.formatted(values)));
    }
}
