package io.quiesce.web.live;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster as the page of a run shows it. Pure.
 *
 * @param off whether the cluster was shut down as planned
 * @param problems the worst first; equal sentences of one check are listed once
 * @param passed the sentences of the checks that are OK
 * @param nodes what the checks say about each node, the worst first
 */
public record ShownState(
        ClusterState.Service service,
        String headline,
        String duringRun,
        boolean off,
        Instant checkedAt,
        List<Problem> problems,
        List<String> passed,
        Map<String, List<NodeLine>> nodes) {

    /**
     * @param nodes empty if it concerns the whole cluster
     * @param since when a check first found it
     * @param advice what to do about it, or what the remedy will do; may be empty
     * @param remedy the runbook that repairs it; null unless the check names the same for all these nodes
     */
    public record Problem(
            CheckStatus status,
            String sentence,
            List<String> nodes,
            Instant since,
            String advice,
            @Nullable Remedy remedy) {

        private Problem joinedWith(Problem other) {
            List<String> all = Stream.concat(nodes.stream(), other.nodes.stream())
                    .distinct()
                    .toList();
            Remedy common = Objects.equals(remedy, other.remedy) ? remedy : null;
            return new Problem(
                    status, sentence, all, since.isBefore(other.since) ? since : other.since, advice, common);
        }
    }

    /** What one check says about one node, such as {@code osd.3, osd.4 down}. */
    public record NodeLine(CheckStatus status, String text) {}

    public static ShownState of(ClusterState state) {
        List<String> passed = state.checks().stream()
                .filter(check -> check.status() == CheckStatus.OK)
                .map(check ->
                        state.problems().stream().anyMatch(other -> other.name().equals(check.name()))
                                ? StateWords.sentenceWithHosts(state, check)
                                : StateWords.sentence(check))
                .distinct()
                .toList();
        return new ShownState(
                state.service(),
                StateWords.headline(state),
                StateWords.duringRun(state),
                state.shutDown(),
                state.checkedAt(),
                problems(state),
                passed,
                nodes(state));
    }

    private static List<Problem> problems(ClusterState state) {
        Map<List<Object>, Problem> problems = new LinkedHashMap<>();
        for (CheckResult result : state.problems()) {
            Problem problem = new Problem(
                    result.status(),
                    StateWords.sentence(result),
                    nodesOf(result, state.cluster()),
                    state.since(result),
                    Objects.requireNonNullElse(result.advice(), ""),
                    result.remedy());
            problems.merge(List.of(result.name(), result.status(), result.sentence()), problem, Problem::joinedWith);
        }
        return List.copyOf(problems.values());
    }

    private static List<String> nodesOf(CheckResult result, String cluster) {
        if (result.nodes().isEmpty() && !result.subject().equals(cluster)) {
            return List.of(result.subject());
        }
        return result.nodes().stream().map(CheckResult.Item::name).distinct().toList();
    }

    private static Map<String, List<NodeLine>> nodes(ClusterState state) {
        Map<String, List<NodeLine>> nodes = new LinkedHashMap<>();
        state.checks().stream()
                .sorted(Comparator.comparing(CheckResult::status).reversed())
                .forEach(result -> result.nodes().stream()
                        .filter(node -> !node.detail().isEmpty())
                        .forEach(node -> nodes.computeIfAbsent(node.name(), any -> new ArrayList<>())
                                .add(new NodeLine(result.status(), node.detail()))));
        return nodes;
    }
}
