package io.quiesce.automation.status;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Completes the check results of a status run, for example if it ended early or ran no check. Pure. */
final class StatusResults {

    private static final String NAME = "Status run";

    private StatusResults() {}

    static CheckResult unknown(String cluster, String why) {
        return CheckResult.of(NAME, cluster, CheckStatus.UNKNOWN, why);
    }

    /** @param why why the run did not reach its end; empty if it did */
    static List<CheckResult> withUnknownIfIncomplete(String cluster, List<CheckResult> found, String why) {
        List<CheckResult> all = new ArrayList<>(found);
        if (!why.isEmpty()) {
            all.add(unknown(cluster, why));
        } else if (found.isEmpty()) {
            all.add(unknown(cluster, "The status runbook ran no check."));
        }
        return all;
    }

    /**
     * Adds a result which says that storage was not checked. It is unknown if all other checks are OK, because
     * reachable hosts do not prove that storage works. Otherwise it is OK, so that the problems found decide the state.
     */
    static List<CheckResult> withStorageUnchecked(String cluster, List<CheckResult> results, String missingRunbook) {
        boolean allOk = results.stream().allMatch(result -> result.status() == CheckStatus.OK);
        List<CheckResult> all = new ArrayList<>(results);
        all.add(CheckResult.of(
                "Storage",
                cluster,
                allOk ? CheckStatus.UNKNOWN : CheckStatus.OK,
                "Only hosts and applications were checked, because there is no runbook %s.".formatted(missingRunbook)));
        return all;
    }

    /** Removes remedies that cannot be started, because they would hide the next usable one. */
    static List<CheckResult> withRemediesThat(Predicate<Remedy> canStart, List<CheckResult> results) {
        return results.stream()
                .map(result ->
                        result.remedy() == null || canStart.test(result.remedy()) ? result : result.withoutRemedy())
                .toList();
    }
}
