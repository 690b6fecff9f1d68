package io.quiesce.steps.planning;

import io.quiesce.core.facts.Canonical;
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
        for (DrawnRow row : drawn) {
            text.add(row.element())
                    .list(row.atOnce(), row.nodes())
                    .add(row.what())
                    .add(row.when())
                    .add(String.valueOf(row.forceful()));
            if (!row.details().equals(DrawnRow.Details.NONE)) {
                addDetails(row, text);
            }
        }
        return text.sha256();
    }

    /** Takes fields and no sentences, so that a stored plan keeps its hash when the wording changes. */
    private static void addDetails(DrawnRow row, Canonical text) {
        DrawnRow.Details details = row.details();
        text.list(details.part().name(), details.path())
                .list(details.kind().name(), details.settings())
                .add(details.repeat())
                .add(details.parallel())
                .add(row.after())
                .add(row.status().name())
                .add(row.mark().name());
        if (details.script() != null) {
            text.add(row.scriptDigest());
        }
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
        return places.map(where -> new PlannedAct(where, row.description(false), power, row.kind()));
    }

    @Override
    public List<Finding> findings() {
        return plan.findings();
    }
}
