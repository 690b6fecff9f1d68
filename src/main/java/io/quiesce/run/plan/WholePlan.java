package io.quiesce.run.plan;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.Surveyed;
import java.util.List;
import java.util.stream.Stream;

/**
 * The plan of a survey together with the diagram's own acts.
 *
 * @param drawn the diagram's own acts; empty if an earlier release made the plan
 */
public record WholePlan(Surveyed plan, List<DrawnRow> drawn) implements Surveyed.WithPlan {

    public WholePlan {
        drawn = List.copyOf(drawn);
    }

    @Override
    public String hash() {
        return Fingerprints.ofWork(plan.hash(), drawn);
    }

    /** Returns this plan in the terms of an agreed one, which has no permits if an earlier release made it. */
    WholePlan inTermsOf(WholePlan agreed) {
        return agreed.drawn.stream().allMatch(row -> row.permit() != null)
                ? this
                : new WholePlan(
                        plan, drawn.stream().map(DrawnRow::withoutPermit).toList());
    }

    @Override
    public List<PlannedAct> acts() {
        return Stream.concat(plan.acts().stream(), drawn.stream().flatMap(WholePlan::actsOf))
                .toList();
    }

    /** A power change has one act for each node, like those of the stacks. */
    private static Stream<PlannedAct> actsOf(DrawnRow row) {
        PlannedPower power = row.willRun() ? row.details().power() : null;
        Stream<String> places = power == null ? Stream.of(row.where()) : row.nodes().stream();
        return places.map(where -> new PlannedAct(where, row.description(), power, row.kind()));
    }

    @Override
    public List<Finding> findings() {
        return plan.findings();
    }
}
