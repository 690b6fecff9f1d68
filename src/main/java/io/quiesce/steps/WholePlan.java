package io.quiesce.steps;

import io.quiesce.plan.Canonical;
import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import java.util.List;
import java.util.stream.Stream;

/**
 * The plan of a survey together with the diagram's own acts.
 *
 * @param drawn the diagram's own acts; empty if an earlier release made the plan
 */
record WholePlan(Surveyed plan, List<DrawnRow> drawn) implements Surveyed.WithPlan {

    WholePlan {
        drawn = List.copyOf(drawn);
    }

    /** Equals the survey's hash if the diagram adds no acts, which matches the hashes of earlier releases. */
    @Override
    public String hash() {
        if (drawn.isEmpty()) {
            return plan.hash();
        }
        Canonical text = new Canonical(plan.hash());
        drawn.forEach(row -> text.add(row.element())
                .list(row.atOnce(), row.nodes())
                .add(row.what())
                .add(row.when())
                .add(String.valueOf(row.forceful())));
        return text.sha256();
    }

    @Override
    public List<PlannedAct> acts() {
        Stream<PlannedAct> ofDiagram = drawn.stream().map(row -> new PlannedAct(row.where(), row.description(false)));
        return Stream.concat(plan.acts().stream(), ofDiagram).toList();
    }

    @Override
    public List<Finding> findings() {
        return plan.findings();
    }
}
