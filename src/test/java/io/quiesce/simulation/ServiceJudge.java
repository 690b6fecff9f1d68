package io.quiesce.simulation;

import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.scripted.ScriptedVcs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Finds what a run has lost: what the model had in service at its plan, and no longer has at its end. The product's own
 * comparison plays no part.
 */
final class ServiceJudge {

    /** The findings by which a plan announces that their subject will not run while the node is out. */
    private static final Set<String> ANNOUNCEMENTS =
            Set.of(VcsCode.NOBODY_TAKES_OVER.id(), VcsCode.OFFLINE_AS_ASKED.id(), VcsCode.STOPPED_FOR_CHILDREN.id());

    /** The ends of the runs whose purpose is to take their nodes out. */
    private static final Pattern TAKEN_OUT = Pattern.compile("End_(\\w+(Is|Are)Off|NodeHasLeft)\\w*");

    private static final class Run {
        Set<Outage> atPlan = Set.of();
        Set<Outage> atLastRound = Set.of();
        Set<Outage> definedAtPlan = Set.of();
        boolean isSeries;
        boolean rollsNodes;
        final Set<Outage> lostByChildren = new HashSet<>();
        final Set<String> announced = new HashSet<>();
        final Set<String> stoppedGroups = new HashSet<>();
        final Map<String, String> targets = new HashMap<>();
        final List<String> waived = new ArrayList<>();
    }

    private final World world;
    private final UnaryOperator<String> parents;
    private final Map<String, Run> runs = new HashMap<>();

    /** @param parents gives the series of a run, or the run itself */
    ServiceJudge(World world, UnaryOperator<String> parents) {
        this.world = world;
        this.parents = parents;
    }

    private Run run(String id) {
        return runs.computeIfAbsent(id, any -> new Run());
    }

    void begins(StepRound round) {
        Run run = run(round.run());
        run.atLastRound = world.outOfService();
        if (round.step().startsWith("Task_Survey")) {
            run.atPlan = run.atLastRound;
            run.definedAtPlan = world.model.definedByOthers();
            // what stops before the first turn is not the series' doing
            Run series = run(parents.apply(round.run()));
            if (series != run && !round.nodes().isEmpty() && !series.rollsNodes) {
                series.rollsNodes = true;
                series.atPlan = run.atPlan;
            }
        }
    }

    void approvedWarning(String run, String code, String subject) {
        if (ANNOUNCEMENTS.contains(code)) {
            run(run).announced.add(subject);
        }
    }

    /** The person has chosen to go on without what this question names. */
    void waived(String run, String question) {
        run(run).waived.add(question);
    }

    void changed(String run, String change) {
        if (change.matches("(switch|offline) .*")) {
            run(run).stoppedGroups.add(change.split(" ")[1]);
        }
        if (change.matches("(switch|online) \\S+ \\S+")) {
            run(run).targets.put(change.split(" ")[1], change.split(" ")[2]);
        }
    }

    /** Whether the run has stopped this group, and nobody has agreed that it stays so. */
    boolean wasToMove(String id, String group) {
        Run run = run(id);
        return run.stoppedGroups.contains(group)
                && !run.announced.contains(group)
                && run.waived.stream().noneMatch(question -> question.contains("service group"));
    }

    /** Whether a group that the run has moved runs nowhere, or has failed over from its target. */
    boolean hasLostMovedGroup(String run) {
        boolean hasFailedOver = run(run).targets.entrySet().stream()
                .anyMatch(move -> world.clusterOf(move.getValue()) instanceof ScriptedVcs vcs
                        && !vcs.nodesOf(move.getKey()).contains(move.getValue()));
        return hasFailedOver
                || world.outOfService().stream()
                        .anyMatch(outage -> outage.node().isEmpty() && wasToMove(run, outage.name()));
    }

    /** The losses that the plan has not announced and no person has decided. A site has those of its children. */
    List<Outage> ended(Judge.Ending ending) {
        Run run = run(ending.run());
        List<Outage> losses = world.outOfService().stream()
                .filter(outage -> run.isSeries && !run.rollsNodes
                        ? run.lostByChildren.contains(outage)
                        : run.atLastRound.contains(outage) && !run.atPlan.contains(outage))
                .filter(outage ->
                        isInCluster(ending, outage) && !isAnnounced(run, ending, outage) && !isWaived(run, outage))
                .toList();
        String series = parents.apply(ending.run());
        if (!series.equals(ending.run())) {
            run(series).isSeries = true;
            run(series).lostByChildren.addAll(losses);
        }
        return losses;
    }

    private boolean isInCluster(Judge.Ending ending, Outage outage) {
        return outage.node().isEmpty()
                || ending.nodes().stream()
                        .anyMatch(world.clusterOf(outage.node()).nodes()::contains);
    }

    /** A reboot must bring back even what its plan takes offline. */
    private boolean isAnnounced(Run run, Judge.Ending ending, Outage outage) {
        return TAKEN_OUT.matcher(ending.end()).matches()
                && (isWholeCluster(ending.nodes())
                        || ending.nodes().contains(outage.node())
                        || run.announced.contains(outage.name())
                        || isNewCopy(run, outage));
    }

    /** A copy that was defined after the plan was not in service then, and its original is meant to be off. */
    private boolean isNewCopy(Run run, Outage outage) {
        return world.model.definedByOthers().contains(outage) && !run.definedAtPlan.contains(outage);
    }

    private boolean isWholeCluster(List<String> nodes) {
        return nodes.containsAll(world.clusterOf(nodes.get(0)).nodes());
    }

    /** To go on without a node that is down is also to go on without all that it ran. */
    private boolean isWaived(Run run, Outage outage) {
        boolean isOfDownNode = !outage.node().isEmpty() && !world.isUp(outage.node());
        return run.waived.stream()
                .anyMatch(question ->
                        question.contains(outage.node()) && (isOfDownNode || question.contains(outage.name())));
    }
}
