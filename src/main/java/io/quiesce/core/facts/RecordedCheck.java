package io.quiesce.core.facts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest results of one check of a run.
 *
 * @param id unique among the checks of the run
 * @param line the command with its values filled in; empty if the check has none
 * @param results one for each subject
 */
public record RecordedCheck(
        String id, String name, CheckDefinition order, String line, Instant checkedAt, List<CheckResult> results) {

    public RecordedCheck {
        results = List.copyOf(results);
    }

    /** Returns a copy for the cluster's state. Each problem that would not block a plan gets the status WARNING. */
    public RecordedCheck asState() {
        List<CheckResult> capped = results.stream()
                .map(result -> result.status() == CheckStatus.OK || has(result, FindingSeverity.BLOCKS)
                        ? result
                        : result.with(CheckStatus.WARNING))
                .toList();
        return withResults(capped);
    }

    public RecordedCheck withResults(List<CheckResult> others) {
        return new RecordedCheck(id, name, order, line, checkedAt, others);
    }

    /** @param scripts file names */
    public boolean runsAnyOf(List<String> scripts) {
        return runsAnyOf(order.command(), scripts);
    }

    static boolean runsAnyOf(String command, List<String> scripts) {
        return Stream.of(command.split("[\\s/]")).anyMatch(scripts::contains);
    }

    /** Returns a finding for each result that is not OK. */
    public List<Finding> findings() {
        return results.stream().flatMap(result -> finding(result).stream()).toList();
    }

    public Optional<Finding> finding(CheckResult result) {
        return order.severityOf(result.status()).map(severity -> CheckCode.finding(severity, result));
    }

    /**
     * Returns the results that a run must not pass without a person: those that block, and the warnings that nobody has
     * accepted. A result that the plan showed only as a note does not count as accepted.
     *
     * @param approved the checks of the approved plan
     */
    public List<CheckResult> obstacles(List<RecordedCheck> approved) {
        return obstaclesDespite(sameAmong(approved));
    }

    public List<RecordedCheck> sameAmong(List<RecordedCheck> others) {
        return others.stream().filter(this::isSameCheck).toList();
    }

    /** Like {@link #obstacles}, where the caller knows which approved checks are equivalent to this one. */
    public List<CheckResult> obstaclesDespite(List<RecordedCheck> same) {
        List<CheckResult> accepted = same.stream()
                .flatMap(check -> check.with(FindingSeverity.NEEDS_CONSENT).stream())
                .toList();
        return results.stream()
                .filter(result -> has(result, FindingSeverity.BLOCKS)
                        || (has(result, FindingSeverity.NEEDS_CONSENT)
                                && accepted.stream().noneMatch(earlier -> earlier.covers(result))))
                .toList();
    }

    public boolean isSameCheck(RecordedCheck other) {
        return order.command().isEmpty() ? id.equals(other.id) : order.command().equals(other.order.command());
    }

    private List<CheckResult> with(FindingSeverity severity) {
        return results.stream().filter(result -> has(result, severity)).toList();
    }

    private boolean has(CheckResult result, FindingSeverity severity) {
        return order.severityOf(result.status()).equals(Optional.of(severity));
    }
}
