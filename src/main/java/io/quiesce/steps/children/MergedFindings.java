package io.quiesce.steps.children;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.steps.planning.CompositePreflight;
import io.quiesce.steps.support.ApplicationFindings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Merges the findings and checks of a series' child plans. Entries that differ only in their subject are shown once,
 * with all subjects. No warning is dropped, because approving the series accepts them all. Pure.
 */
final class MergedFindings {

    private static final String ANY = "any";
    private static final String NODES = "nodes";
    private static final int NAMED = 3;

    private final String cluster;
    private final List<ChildPlan> children;

    MergedFindings(String cluster, List<ChildPlan> children) {
        this.cluster = cluster;
        this.children = children;
    }

    /** A finding or check result, with all the subjects for which it was reported. */
    private final class Places<T> {

        private final T first;
        private final Set<String> subjects = new LinkedHashSet<>();
        private final Set<String> turnsAboutCluster = new LinkedHashSet<>();

        Places(T first) {
            this.first = first;
        }

        void add(String subject, ChildPlan child) {
            if (subject.equals(cluster)) {
                turnsAboutCluster.add(child.turn().name());
            } else {
                subjects.add(subject);
            }
        }

        /**
         * Lists the subjects. A finding about the cluster that only some children report depends on their nodes, so it
         * names their turns instead of the cluster.
         */
        String subject() {
            Set<String> all = new LinkedHashSet<>(
                    turnsAboutCluster.size() == children.size() ? Set.of(cluster) : turnsAboutCluster);
            all.addAll(subjects);
            return String.join(", ", all);
        }
    }

    List<Finding> findings() {
        Map<Finding, Places<Finding>> same = new LinkedHashMap<>();
        Map<String, Set<String>> nodesByCode = new HashMap<>();
        children.stream()
                .flatMap(child -> child.findings().stream())
                .filter(MergedFindings::onlyListsNodes)
                .forEach(finding -> nodesByCode
                        .computeIfAbsent(String.valueOf(finding.code()), any -> new TreeSet<>())
                        .addAll(nodesOf(finding)));
        for (ChildPlan child : children) {
            for (Finding own : child.findings()) {
                Finding finding = onlyListsNodes(own)
                        ? withNodes(own, nodesByCode.getOrDefault(String.valueOf(own.code()), Set.of()))
                        : own;
                same.computeIfAbsent(finding.withSubject(ANY), key -> new Places<>(finding))
                        .add(finding.subject(), child);
            }
        }
        return ApplicationFindings.joined(same.values().stream()
                .map(places -> places.first.withSubject(places.subject()))
                .toList());
    }

    /** Each turn lists other nodes in such a warning, because it leaves out its own. */
    private static boolean onlyListsNodes(Finding finding) {
        return finding.severity() == FindingSeverity.NEEDS_CONSENT
                && finding.values().keySet().equals(Set.of(NODES))
                && !nodesOf(finding).isEmpty()
                && finding.text().contains(String.join(", ", nodesOf(finding)));
    }

    private static List<String> nodesOf(Finding finding) {
        return finding.values().getOrDefault(NODES, List.of());
    }

    private static Finding withNodes(Finding finding, Set<String> nodes) {
        return new Finding(
                finding.severity(),
                finding.subject(),
                finding.text().replace(String.join(", ", nodesOf(finding)), String.join(", ", nodes)),
                finding.kind(),
                finding.code(),
                Map.of(NODES, List.copyOf(nodes)),
                finding.noteOnBattery(),
                finding.notChecked());
    }

    /** The merged checks have no command, so the series never repeats them itself. */
    List<RecordedCheck> checks(Instant now) {
        Map<String, RecordedCheck> firsts = new LinkedHashMap<>();
        children.forEach(child -> child.checks().forEach(check -> firsts.putIfAbsent(idOf(check), check)));
        List<RecordedCheck> merged = new ArrayList<>();
        firsts.forEach((id, check) -> {
            CheckDefinition order = check.order();
            CheckDefinition unrepeated = new CheckDefinition(
                    order.nodes(), order.asksEvery(), "", order.within(), order.unknownWarns(), order.worst());
            merged.add(new RecordedCheck(id, check.name(), unrepeated, order.command(), now, results(id)));
        });
        return merged;
    }

    /**
     * Includes the severity settings, so that only results with the same effect are merged. A check that could not be
     * sent has different settings.
     */
    private static String idOf(RecordedCheck check) {
        return "%s%s/%s/%s"
                .formatted(
                        CompositePreflight.PART_CHECK,
                        check.id(),
                        check.order().worst(),
                        check.order().unknownWarns());
    }

    private List<CheckResult> results(String id) {
        Map<List<Object>, Places<CheckResult>> same = new LinkedHashMap<>();
        Set<String> sentencesOfPassed = new LinkedHashSet<>();
        Set<String> passed = new LinkedHashSet<>();
        for (ChildPlan child : children) {
            child.checks().stream()
                    .filter(check -> idOf(check).equals(id))
                    .flatMap(check -> check.results().stream())
                    .forEach(result -> {
                        same.computeIfAbsent(keyOf(result), key -> new Places<>(result))
                                .add(result.subject(), child);
                        if (result.status() == CheckStatus.OK) {
                            sentencesOfPassed.add(result.sentence());
                            passed.add(
                                    result.subject().equals(cluster)
                                            ? child.turn().name()
                                            : result.subject());
                        }
                    });
        }
        return same.values().stream()
                .map(places -> places.first.status() == CheckStatus.OK && sentencesOfPassed.size() > 1
                        ? CheckResult.of(
                                places.first.name(),
                                cluster,
                                CheckStatus.OK,
                                "Passed for %s.".formatted(Naming.firstFew(passed, NAMED)))
                        : withSubject(places.subject(), places.first))
                .toList();
    }

    private static List<Object> keyOf(CheckResult result) {
        return result.status() == CheckStatus.OK
                ? List.of(CheckStatus.OK)
                : List.of(
                        result.status(),
                        result.sentence(),
                        result.objectNames(),
                        result.objectsCut(),
                        result.hints(),
                        String.valueOf(result.advice()),
                        String.valueOf(result.remedy()));
    }

    static CheckResult withSubject(String subject, CheckResult result) {
        return new CheckResult(
                result.name(),
                subject,
                result.status(),
                result.sentence(),
                result.objects(),
                result.nodes(),
                result.remedy(),
                result.advice(),
                result.output(),
                result.objectsCut(),
                result.hints());
    }
}
