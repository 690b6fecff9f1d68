package io.quiesce.steps.finalcheck;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.finalcheck.EarlierDifferences;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.finalcheck.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sums up a final check in a sentence. Pure. */
final class FinalCheckResults {

    private static final int MAX_NAMED = 10;

    private FinalCheckResults() {}

    static FinalCheck withoutSnapshot(Instant now) {
        return new FinalCheck(
                "The final check has nothing to compare with, because no pre-flight checks have recorded the state before.",
                null,
                now,
                List.of());
    }

    static FinalCheck cannotTell(Instant now, String why) {
        Compared row = new Compared(
                "check",
                FinalChecks.LABEL,
                "",
                "",
                why,
                Verdict.unknown,
                "the cluster could not be checked",
                "Check the cluster by hand.");
        return summarize(List.of(row), null, Snapshot.EMPTY, now);
    }

    /** @param beforeRun null if no run has recorded the state before the outage */
    static FinalCheck summarize(List<Compared> rows, @Nullable String beforeRun, Snapshot after, Instant now) {
        return new FinalCheck(Finding.abridged(sentence(rows, beforeRun != null, after)), beforeRun, now, rows);
    }

    private static String sentence(List<Compared> rows, boolean hasBefore, Snapshot after) {
        List<String> problems = FinalCheck.problemsOf(rows);
        if (!problems.isEmpty()) {
            return "The final check found that %s.".formatted(Naming.firstFew(problems, MAX_NAMED));
        }
        if (!hasBefore) {
            String faults = after.checks().stream()
                    .filter(check -> check.status() != CheckStatus.OK)
                    .map(CheckResult::sentence)
                    .distinct()
                    .collect(Collectors.joining(" "));
            return "The final check has no record of the cluster before its outage. "
                    + (faults.isEmpty() ? "It found no problem." : "These problems may be old or new: " + faults);
        }
        List<String> off = rows.stream()
                .filter(row -> row.after().equals(EarlierDifferences.NOT_BY_QUIESCE))
                .map(row -> row.kind() + " " + row.name())
                .distinct()
                .toList();
        if (!off.isEmpty()) {
            return "The run has lost nothing. Off, not by Quiesce: %s.".formatted(Naming.firstFew(off, MAX_NAMED));
        }
        return rows.stream().anyMatch(row -> row.verdict() == Verdict.intended)
                ? "Everything is in service as before, apart from what was planned or decided."
                : "Everything that was in service before is in service now.";
    }
}
