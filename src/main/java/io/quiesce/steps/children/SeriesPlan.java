package io.quiesce.steps.children;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Turn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan of a series. Its hash covers the fingerprint of each child's plan.
 *
 * @param turns in their order; a turn without a plan is missing, and a finding then blocks the series
 * @param findings all findings
 * @param ofChildren those of the findings that come from the children's plans
 */
public record SeriesPlan(
        String cluster,
        SeriesOrder order,
        Pace pace,
        List<PlannedTurn> turns,
        List<Finding> findings,
        List<Finding> ofChildren)
        implements PreflightResult {

    /** A turn with its plan-only run. */
    record PlannedTurn(Turn turn, PlannedChild plan) {}

    public SeriesPlan {
        turns = List.copyOf(turns);
        findings = List.copyOf(findings);
        ofChildren = List.copyOf(ofChildren);
    }

    Optional<PlannedChild> findChild(Turn turn) {
        return turns.stream()
                .filter(each -> each.turn().nodes().equals(turn.nodes()))
                .map(PlannedTurn::plan)
                .findFirst();
    }

    /** Returns the plan-only run of each turn that has one, by the turn's name. */
    public Map<String, PlannedChild> children() {
        return turns.stream()
                .filter(each -> each.turn().hasOwnPlan())
                .collect(Collectors.toMap(each -> each.turn().name(), PlannedTurn::plan));
    }

    SeriesPlan withoutChildren() {
        Set<Finding> merged = Set.copyOf(ofChildren);
        return new SeriesPlan(
                cluster,
                order,
                pace,
                turns.stream()
                        .map(each -> new PlannedTurn(each.turn(), PlannedChild.NONE))
                        .toList(),
                findings.stream().filter(finding -> !merged.contains(finding)).toList(),
                List.of());
    }

    @Override
    public String hash() {
        Canonical text = new Canonical("quiesce series plan 1")
                .add(cluster)
                .add(order.runbook())
                .add(String.valueOf(pace.pauseAfterFirst()))
                .add(pace.pauseBetween().toString())
                .add(String.valueOf(pace.notAfter()));
        turns.forEach(each -> text.list(each.turn().name(), each.turn().nodes())
                .add(each.plan().runId())
                .add(each.plan().hash()));
        turns.stream()
                .flatMap(each -> Stream.ofNullable(each.turn().tier()))
                .forEach(tier -> text.add(String.valueOf(tier.number())));
        return text.sha256();
    }

    @Override
    public List<PlannedAction> actions() {
        return turns.stream()
                .map(each -> new PlannedAction(
                        String.join(", ", each.turn().nodes()),
                        "run " + each.turn().runbook(order.runbook())))
                .toList();
    }
}
