package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.stacks.vxvm.plan.RestartCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the changes of an approved plan that were neither made, nor unnecessary, nor left out by a decision. It knows
 * only the plan that the person was shown, the person's answers and the model.
 */
final class PlanJudge {

    /** Each turn of a series has a plan of its own, so a series answers only for these. */
    private static final String OF_SERIES = "shutdown .*|patch: .*|(switch|power) on.*";

    private final ChangeRules rules;
    private final World world;
    private final UnaryOperator<String> parents;
    private final Consumer<Violation> verdicts;
    private final Map<String, List<PlannedChange>> outstanding = new HashMap<>();
    private final Set<String> decided = new HashSet<>();

    /** The runs that spare a node which needs no reboot. They still owe it a planned patch. */
    private final Set<String> onlyIfNeeded = new HashSet<>();

    /** The runs whose plan says that a failover group stays where it starts. */
    private final Set<String> anywhere = new HashSet<>();

    /** @param parents gives the series of a run, or the run itself */
    PlanJudge(World world, UnaryOperator<String> parents, Consumer<Violation> verdicts) {
        this.rules = new ChangeRules(world);
        this.world = world;
        this.parents = parents;
        this.verdicts = verdicts;
    }

    /** A later plan of the same run replaces the earlier one. */
    void approved(String run, JsonNode view, boolean isSeries) {
        List<PlannedChange> changes = new ArrayList<>();
        for (PlannedChange change : PlannedChange.listOf(view, world.model.nodes())) {
            if (isSeries && !change.command().matches(OF_SERIES)) {
                continue;
            }
            if (change.command().startsWith("shutdown -r now if ")) {
                onlyIfNeeded.add(run);
            }
            if (rules.knows(change)) {
                changes.add(change);
            } else {
                verdicts.accept(new Violation("the judge has no rule for a change of the plan", change.toString()));
            }
        }
        if (view.findValuesAsText("code").contains(RestartCode.GROUPS_STAY.id())) {
            anywhere.add(run);
        }
        outstanding.put(run, changes);
    }

    /** The person has chosen to go on without something. */
    void decided(String run) {
        decided.add(run);
        decided.add(parents.apply(run));
    }

    /** Settles what the present state makes unnecessary, and the changes of the nodes that may be left out. */
    void observe(Predicate<String> mayLeaveOut) {
        settle(change -> change.nodes().stream().allMatch(mayLeaveOut) || !rules.isNecessary(change));
    }

    void effect(String effect) {
        settle(change -> rules.isMadeBy(change, effect));
    }

    /** A script decides for itself what is necessary, so it is enough that it has run. */
    void delivered(String node, String line) {
        settle(change -> change.command().startsWith("scripts/")
                && change.nodes().contains(node)
                && line.contains(change.command().split(" ?‹")[0]));
    }

    private void settle(Predicate<PlannedChange> isSettled) {
        outstanding.values().forEach(changes -> changes.removeIf(isSettled));
    }

    /** Returns the changes for which the run must not be shown as done. */
    List<PlannedChange> ended(String run) {
        return Stream.ofNullable(outstanding.remove(run))
                .flatMap(List::stream)
                .filter(change -> !decided.contains(run))
                .filter(change -> !anywhere.contains(run) || !rules.startsWhatRunsElsewhere(change))
                .filter(change -> !onlyIfNeeded.contains(run)
                        || change.command().startsWith("patch: ")
                        || change.nodes().stream().anyMatch(rules::needsReboot))
                .toList();
    }
}
