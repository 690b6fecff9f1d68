package io.quiesce.plan;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The state of a cluster: the results of one run of its stack's status runbook.
 *
 * @param checks in the order in which they ran
 */
public record ClusterState(String cluster, String runId, Instant checkedAt, List<CheckResult> checks) {

    /** Whether a cluster does its job. */
    public enum Service {
        SERVES_DATA,
        DEGRADED,
        UNKNOWN,
        SERVES_NO_DATA
    }

    public ClusterState {
        checks = List.copyOf(checks);
    }

    /** The worst result decides. Without any result the state is unknown. */
    public Service service() {
        if (checks.isEmpty()) {
            return Service.UNKNOWN;
        }
        return switch (problems().stream().map(CheckResult::status).findFirst().orElse(CheckStatus.OK)) {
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

    /** Returns the remedy of the worst result that names one. */
    public Optional<Remedy> remedy() {
        return problems().stream()
                .map(CheckResult::remedy)
                .filter(Objects::nonNull)
                .findFirst();
    }
}
