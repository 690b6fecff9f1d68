package io.quiesce.core.facts;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster: the results of one run of its stack's status runbook.
 *
 * @param runId that run; it may have been pruned since, or have failed to start
 * @param checkedAt when that run began
 * @param checks in the order in which they ran
 * @param firstSeen when earlier states first showed a problem of this one; read it with {@link #since}
 * @param lastAnswerAt when the state was last anything but unknown; null if it never was
 * @param reboots null if no host has a {@code needed} line
 * @param shutDown whether runs have shut down all hosts that serve data, and they are still off
 */
public record ClusterState(
        String cluster,
        String runId,
        Instant checkedAt,
        List<CheckResult> checks,
        Map<String, Instant> firstSeen,
        @Nullable Instant lastAnswerAt,
        @Nullable DueReboots reboots,
        boolean shutDown) {

    /** Whether a cluster does its job. */
    public enum Service {
        SERVES_DATA,
        DEGRADED,
        UNKNOWN,
        SERVES_NO_DATA;

        /** The value in the API and in metrics, such as {@code serves-no-data}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public ClusterState {
        checks = List.copyOf(checks);
        firstSeen = Map.copyOf(firstSeen);
    }

    /** A state that carries nothing over from an earlier one. */
    public ClusterState(String cluster, String runId, Instant checkedAt, List<CheckResult> checks) {
        this(
                cluster,
                runId,
                checkedAt,
                checks,
                Map.of(),
                serviceOf(checks) == Service.UNKNOWN ? null : checkedAt,
                null,
                false);
    }

    public ClusterState with(DueReboots due) {
        return new ClusterState(cluster, runId, checkedAt, checks, firstSeen, lastAnswerAt, due, shutDown);
    }

    public ClusterState asShutDown() {
        return new ClusterState(cluster, runId, checkedAt, checks, firstSeen, lastAnswerAt, reboots, true);
    }

    /** Returns a copy that carries over when each problem was first seen, and when the state was last known. */
    public ClusterState following(ClusterState previous) {
        Map<String, Instant> before = new HashMap<>();
        previous.problems().forEach(problem -> before.put(key(problem), previous.since(problem)));
        before.keySet().retainAll(problems().stream().map(ClusterState::key).toList());
        return new ClusterState(
                cluster,
                runId,
                checkedAt,
                checks,
                before,
                lastAnswerAt == null ? previous.lastAnswerAt : lastAnswerAt,
                reboots,
                shutDown);
    }

    /** Returns the time since which this problem has been seen without interruption. */
    public Instant since(CheckResult problem) {
        // the keys of older states lack the nodes' details
        return firstSeen.getOrDefault(
                key(problem), firstSeen.getOrDefault(key(problem, CheckResult.Item::name), checkedAt));
    }

    /**
     * Identifies a problem across states by its check, subject, status and node details. Ignores numbers in the
     * details, which may vary.
     */
    private static String key(CheckResult problem) {
        return key(problem, node -> node.name() + ": " + node.detail().replaceAll("\\d+", ""));
    }

    private static String key(CheckResult problem, Function<CheckResult.Item, String> ofNode) {
        List<String> nodes = problem.nodes().stream().map(ofNode).sorted().toList();
        return List.of(problem.name(), problem.subject(), problem.status(), nodes)
                .toString();
    }

    /** The worst result decides. Without any result the state is unknown. */
    public Service service() {
        return serviceOf(checks);
    }

    private static Service serviceOf(List<CheckResult> checks) {
        return switch (checks.stream()
                .map(CheckResult::status)
                .max(Comparator.naturalOrder())
                .orElse(CheckStatus.UNKNOWN)) {
            case OK -> Service.SERVES_DATA;
            case WARNING -> Service.DEGRADED;
            case UNKNOWN -> Service.UNKNOWN;
            case CRITICAL -> Service.SERVES_NO_DATA;
        };
    }

    /** Returns the results that are not OK, the worst first. */
    public List<CheckResult> problems() {
        return checks.stream()
                .filter(check -> check.status() != CheckStatus.OK)
                .sorted(Comparator.comparing(CheckResult::status).reversed())
                .toList();
    }

    /** Returns the remedies that the problems name, that of the worst first. */
    public List<Remedy> remedies() {
        return problems().stream()
                .flatMap(problem -> Stream.ofNullable(problem.remedy()))
                .toList();
    }
}
