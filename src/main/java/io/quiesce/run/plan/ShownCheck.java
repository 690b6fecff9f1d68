package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckResult.Item;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.Remedy;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link CheckResult} as the plan shows it.
 *
 * @param severity its effect on the run, as in {@link ShownFinding}; absent if the result is OK
 * @param checkedAt ISO-8601
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownCheck(
        String name,
        String subject,
        String status,
        @Nullable String severity,
        String sentence,
        List<Item> objects,
        boolean objectsCut,
        List<Item> nodes,
        @Nullable Remedy remedy,
        @Nullable String advice,
        String output,
        String command,
        String checkedAt) {

    /** Returns the most severe results first, so that truncating the list drops the least important. */
    static List<ShownCheck> of(List<RecordedCheck> checks) {
        Comparator<Map.Entry<RecordedCheck, CheckResult>> byEffect = Comparator.comparing(entry ->
                entry.getKey().order().severityOf(entry.getValue().status()).orElse(FindingSeverity.INFORMS));
        return checks.stream()
                .flatMap(check -> check.results().stream().map(result -> Map.entry(check, result)))
                .sorted(byEffect.thenComparing(
                        entry -> entry.getValue().status(), Comparator.<CheckStatus>reverseOrder()))
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static ShownCheck of(RecordedCheck check, CheckResult result) {
        Optional<ShownFinding> finding = check.finding(result).map(ShownFinding::of);
        return new ShownCheck(
                result.name(),
                result.subject(),
                result.status().name().toLowerCase(Locale.ROOT),
                finding.map(ShownFinding::severity).orElse(null),
                result.sentence(),
                result.objects(),
                result.objectsCut(),
                result.nodes(),
                result.remedy(),
                result.advice(),
                result.output(),
                check.line(),
                check.checkedAt().toString());
    }
}
