package io.quiesce.run.plan;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.PreflightResult;
import java.util.List;
import java.util.stream.Stream;

/**
 * Everything that a run will do: the actions that its stack has planned, and the commands in its diagram.
 *
 * @param drawn the commands in the diagram
 */
public record WholePlan(PreflightResult plan, List<DrawnRow> drawn) implements PreflightResult.WithPlan {

    public WholePlan {
        drawn = List.copyOf(drawn);
    }

    @Override
    public String hash() {
        return Fingerprints.hashWork(plan.hash(), drawn);
    }

    @Override
    public List<PlannedAction> actions() {
        return Stream.concat(plan.actions().stream(), drawn.stream().flatMap(WholePlan::actionsOf))
                .toList();
    }

    /** A power change has one action for each node, like those of the stacks. */
    private static Stream<PlannedAction> actionsOf(DrawnRow row) {
        PlannedPower power = row.willRun() ? row.details().power() : null;
        Stream<String> places = power == null ? Stream.of(row.where()) : row.nodes().stream();
        return places.map(where -> new PlannedAction(where, row.description(), power, row.kind()));
    }

    @Override
    public List<Finding> findings() {
        return plan.findings();
    }
}
