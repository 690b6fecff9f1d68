package io.quiesce.steps.children;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines the plans of a site's clusters. Node names get their cluster as a prefix, because they need not be unique
 * across clusters. Pure.
 */
final class SitePlan {

    private SitePlan() {}

    static int tier(ChildPlan part) {
        return Objects.requireNonNull(part.turn().tier()).number();
    }

    /** Makes each finding and each check name its cluster. */
    static ChildPlan qualified(ChildPlan part) {
        String cluster = part.turn().name();
        List<Finding> findings = part.findings().stream()
                .map(finding -> finding.withSubject(place(cluster, finding.subject())))
                .toList();
        List<RecordedCheck> checks = part.checks().stream()
                .map(check -> new RecordedCheck(
                        cluster + "/" + check.id(),
                        check.name(),
                        check.order(),
                        check.line(),
                        check.checkedAt(),
                        check.results().stream()
                                .map(result -> MergedFindings.withSubject(
                                        place(cluster, result.subject()), result.withoutRemedy()))
                                .toList()))
                .toList();
        return new ChildPlan(part.turn(), part.run(), findings, checks, part.steps(), part.scripts());
    }

    private static String place(String cluster, String subject) {
        return subject.equals(cluster) ? cluster : cluster + "/" + subject;
    }

    /**
     * Adds the order, and the steps and guests of each cluster, to the view of the site.
     *
     * @param untouched the clusters of the site that have no turn
     */
    static PlanView view(
            PlanView site, List<ChildPlan> parts, List<String> untouched, Function<ChildPlan, PlanView> viewOf) {
        if (parts.isEmpty()) {
            return site;
        }
        List<String> others = new ArrayList<>(List.of(order(parts)));
        if (!untouched.isEmpty()) {
            others.add("This run leaves %s untouched.".formatted(Naming.all(untouched)));
        }
        List<String> from = new ArrayList<>();
        List<PlanView.Guest> guests = new ArrayList<>();
        for (ChildPlan part : parts) {
            String cluster = part.turn().name();
            PlanView own = viewOf.apply(part);
            Stream.ofNullable(own.others()).forEach(text -> others.add(cluster + ": " + text));
            Stream.ofNullable(own.from()).forEach(text -> from.add(cluster + ": " + text));
            Stream.ofNullable(own.vms())
                    .flatMap(List::stream)
                    .forEach(vm -> guests.add(
                            new PlanView.Guest(place(cluster, vm.node()), vm.name(), vm.state(), vm.autostart())));
        }
        PlanView view = site.with(steps(parts), site.findings()).withOthers(String.join(" ", others));
        view = from.isEmpty() ? view : view.withFrom(String.join(" ", from));
        return guests.isEmpty() ? view : view.withGuests(guests);
    }

    private static String order(List<ChildPlan> parts) {
        return parts.stream()
                .collect(Collectors.groupingBy(
                        SitePlan::tier,
                        LinkedHashMap::new,
                        Collectors.mapping(part -> part.turn().name(), Collectors.toList())))
                .values()
                .stream()
                .map(tier -> Naming.all(tier) + (tier.size() > 1 ? " together" : ""))
                .collect(Collectors.joining(", then ", "Order: ", "."));
    }

    /** The clusters of a tier run together, so their steps count on from the same number. */
    private static List<PlanRow> steps(List<ChildPlan> parts) {
        List<PlanRow> rows = new ArrayList<>();
        int tier = 0;
        int before = 0;
        for (ChildPlan part : parts) {
            if (tier(part) != tier) {
                tier = tier(part);
                before = rows.stream()
                        .flatMap(row -> Stream.ofNullable(row.order()))
                        .reduce(0, Math::max);
            }
            for (PlanRow step : part.steps()) {
                rows.add(inSite(step, part.turn().name(), before));
            }
        }
        return rows;
    }

    private static PlanRow inSite(PlanRow step, String cluster, int before) {
        DrawnStep drawn = step.drawn();
        Integer order = step.order();
        return new PlanRow(
                order == null ? null : Integer.valueOf(before + order),
                place(cluster, step.node()),
                step.role(),
                step.what(),
                step.kind(),
                drawn == null
                        ? null
                        : MergedSteps.with(
                                drawn,
                                drawn.nodes().stream()
                                        .map(node -> place(cluster, node))
                                        .toList(),
                                UnaryOperator.identity()),
                step.command(),
                null,
                step.summary(),
                step.irreversible());
    }
}
