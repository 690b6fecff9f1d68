package io.quiesce.web.live;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import java.util.List;
import java.util.stream.Collectors;

/** Puts the state of a cluster into words. Pure. */
public final class StateWords {

    private static final int MAX_PROBLEMS = 3;
    private static final int MAX_HOSTS = 5;

    private StateWords() {}

    /** Such as {@code ceph-lab is down: 5 of 5 OSDs are down.} The reason is the worst result. */
    public static String headline(ClusterState state) {
        List<CheckResult> problems = state.problems();
        return verdict(state)
                + (problems.isEmpty() || state.shutDown() ? "." : ": " + sentenceWithHosts(state, problems.get(0)));
    }

    /**
     * Like {@link #headline}, for whoever decides while a run is active. It always says whether data is served.
     * It names the first {@value #MAX_PROBLEMS} problems, and counts the others.
     */
    public static String duringRun(ClusterState state) {
        return duringRun(state, List.of());
    }

    /** @param listed the open changes that the reader is shown too; a warning that only repeats them is left out */
    public static String duringRun(ClusterState state, List<OpenChange> listed) {
        if (state.service() == ClusterState.Service.SERVES_DATA || state.shutDown()) {
            return headline(state);
        }
        String verdict = state.service() == ClusterState.Service.DEGRADED
                ? state.cluster() + " is degraded, but still in service"
                : verdict(state);
        List<String> problems = state.problems().stream()
                .filter(problem -> !repeats(problem, listed))
                .map(problem -> sentenceWithHosts(state, problem))
                .distinct()
                .toList();
        int more = problems.size() - MAX_PROBLEMS;
        String rest = more > 0
                ? " There %s %s.".formatted(Naming.verb(more, "is", "are"), Naming.counted(more, "more problem"))
                : "";
        return problems.stream()
                .limit(MAX_PROBLEMS)
                .collect(Collectors.joining(" ", verdict + ". ", rest))
                .strip();
    }

    private static boolean repeats(CheckResult problem, List<OpenChange> changes) {
        List<String> nodes =
                problem.nodes().stream().map(CheckResult.Item::name).toList();
        List<String> changed = changes.stream()
                .filter(change -> nodes.contains(change.node()))
                .map(OpenChange::name)
                .toList();
        return problem.status() == CheckStatus.WARNING
                && !problem.objects().isEmpty()
                && !problem.objectsCut()
                && changed.containsAll(problem.objectNames());
    }

    /** Returns a check's sentence. For a per-host check, appends the hosts that gave the same result. */
    static String sentenceWithHosts(ClusterState state, CheckResult result) {
        String sentence = sentence(result);
        List<String> hosts = state.checks().stream()
                .filter(other ->
                        other.name().equals(result.name()) && other.sentence().equals(result.sentence()))
                .map(CheckResult::subject)
                .filter(subject -> !subject.equals(state.cluster()) && !sentence.contains(subject))
                .distinct()
                .toList();
        return hosts.isEmpty()
                ? sentence
                : "%s (%s).".formatted(sentence.substring(0, sentence.length() - 1), Naming.firstFew(hosts, MAX_HOSTS));
    }

    /** Such as {@code ceph-lab is down}, without a full stop. */
    public static String verdict(ClusterState state) {
        String verdict = switch (state.service()) {
            case SERVES_DATA -> "%s is healthy";
            case DEGRADED -> "%s is degraded";
            case SERVES_NO_DATA -> state.shutDown() ? "%s is off, as planned" : "%s is down";
            case UNKNOWN -> "The state of %s is unknown";
        };
        return verdict.formatted(state.cluster());
    }

    /** Monitoring plugins often leave out the full stop. */
    public static String sentence(CheckResult result) {
        String text = result.sentence().isBlank() ? result.name() : result.sentence();
        return text.matches("(?s).*[.!?]") ? text : text + ".";
    }
}
