package io.quiesce.steps.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.series.Turn;
import io.quiesce.steps.machines.HostCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MergedPlansTest {

    private static final CheckDefinition ORDER =
            new CheckDefinition("all", false, "check {{node}}", Duration.ofMinutes(1), false, FindingSeverity.BLOCKS);

    private static ChildPlan child(
            String node, List<Finding> findings, List<RecordedCheck> checks, List<PlanRow> steps) {
        return new ChildPlan(
                new Turn(node, List.of(node), ""), new PlannedChild("", ""), findings, checks, steps, Map.of());
    }

    /** Each step reads "where: what". */
    private static ChildPlan doing(String node, String... steps) {
        return child(
                node,
                List.of(),
                List.of(),
                Stream.of(steps)
                        .map(step -> step.split(": "))
                        .map(parts -> new PlanRow(1, parts[0], null, parts[1], StepKind.change, null))
                        .toList());
    }

    private static List<String> steps(ChildPlan... children) {
        return MergedSteps.merge(List.of(children)).stream()
                .map(row -> "%d %s: %s".formatted(row.order(), row.node(), row.what()))
                .toList();
    }

    private static ChildPlan checked(String node, CheckStatus status, String sentence) {
        List<CheckResult> results = List.of(CheckResult.of("Quorum", "quarry", status, sentence));
        return child(
                node,
                List.of(),
                List.of(new RecordedCheck("Task_Q", "Quorum", ORDER, "", Instant.EPOCH, results)),
                List.of());
    }

    private static List<String> results(ChildPlan... children) {
        return new MergedFindings("quarry", List.of(children))
                .checks(Instant.EPOCH).stream()
                        .flatMap(check -> check.results().stream())
                        .map(result -> "%s %s: %s".formatted(result.status(), result.subject(), result.sentence()))
                        .toList();
    }

    @Test
    void stepsThatDifferOnlyInTheirOwnNodeAreListedOnce() {
        assertThat(steps(
                        doing("h1", "h1: noout h1 beside h10", "h1: halt ledger on h1", "h1: ask the monitor"),
                        doing("h2", "h2: noout h2 beside h10", "h2: halt ledger on h1", "h1: ask the monitor")))
                .containsExactly(
                        "1 each node: noout ‹node› beside h10",
                        "2 each node: halt ledger on h1",
                        "3 h1: ask the monitor");
    }

    @Test
    void aStepOfSomeNodesKeepsItsPlaceAndARepeatedOneIsNotLost() {
        assertThat(steps(
                        doing("a", "a: check", "a: reboot", "a: check"),
                        doing("b", "b: check", "b: flash", "m: tell", "b: reboot", "b: check")))
                .containsExactly(
                        "1 each node: check",
                        "2 b only: flash",
                        "3 m (for b only): tell",
                        "4 each node: reboot",
                        "5 each node: check");
    }

    @Test
    void equalFindingsMergeAndKeepTheirCodeAndKind() {
        List<ChildPlan> children = Stream.of("a", "b", "c")
                .map(node -> child(
                        node,
                        List.of(Finding.needsConsent(node, HostCode.CLOCK_SKEW, node.equals("c") ? 9 : 300)
                                .withKind("clock")),
                        List.of(),
                        List.of()))
                .toList();

        assertThat(new MergedFindings("quarry", children).findings())
                .containsExactly(
                        Finding.needsConsent("a, b", HostCode.CLOCK_SKEW, 300).withKind("clock"),
                        Finding.needsConsent("c", HostCode.CLOCK_SKEW, 9).withKind("clock"));
    }

    @Test
    void aResultAboutTheClusterNamesItsTurnsUnlessAllHaveIt() {
        assertThat(results(checked("a", CheckStatus.WARNING, "Slow."), checked("b", CheckStatus.WARNING, "Slow.")))
                .containsExactly("WARNING quarry: Slow.");
        assertThat(results(
                        checked("a", CheckStatus.OK, "a may stop."),
                        checked("b", CheckStatus.CRITICAL, "Quorum is lost."),
                        checked("c", CheckStatus.OK, "c may stop.")))
                .containsExactly("OK quarry: Passed for a, c.", "CRITICAL b: Quorum is lost.");
    }
}
