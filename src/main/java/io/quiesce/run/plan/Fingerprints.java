package io.quiesce.run.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Computes the fingerprint of a plan. It covers codes and values but none of Quiesce's messages, so a release that
 * rewords a plan asks for no new approval. The plans of active runs are checked against it, so a release that
 * changes a formula must end them; see {@code OutdatedRuns}. Pure.
 */
final class Fingerprints {

    private Fingerprints() {}

    /**
     * @param work the result of {@link #hashWork}
     * @param values further parts of the plan that hold no wording
     */
    static String hashPlan(String work, List<JsonNode> values, List<Finding> findings, List<RecordedCheck> checks) {
        Canonical text = new Canonical("quiesce plan 2").add(work);
        values.forEach(value -> text.add(value.toString()));
        // sort again, because the given order depends on the wording
        text.list(
                "findings", findings.stream().map(Fingerprints::facts).sorted().toList());
        for (RecordedCheck check : checks) {
            text.add(check.id()).add(check.line()).add(Json.write(check.order()));
            check.results()
                    .forEach(result -> text.add(result.subject())
                            .add(String.valueOf(result.objectsCut()))
                            .list(result.status().name(), result.objectNames()));
        }
        return text.sha256();
    }

    private static String facts(Finding finding) {
        Canonical text =
                new Canonical(finding.severity().name()).add(finding.subject()).add(String.valueOf(finding.kind()));
        new TreeMap<>(finding.values()).forEach(text::list);
        return text.add(Objects.requireNonNullElse(finding.code(), finding.text()))
                .toString();
    }

    /** The fingerprint of what a run will do. Equals that of the stack if the diagram sends no command itself. */
    static String hashWork(String ofStack, List<DrawnRow> rows) {
        if (rows.isEmpty()) {
            return ofStack;
        }
        Canonical text = new Canonical(ofStack);
        for (DrawnRow row : rows) {
            text.add(row.element()).list(row.atOnce(), row.nodes());

            text.list(row.details().part().name(), row.details().path())
                    .add(row.permit() == null ? "" : Json.write(row.permit()))
                    .add(row.scriptDigest())
                    .add(String.valueOf(row.forceful()))
                    .add(row.status().name())
                    .add(row.mark().name());
        }
        return text.sha256();
    }
}
