package io.quiesce.steps.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.steps.Drawing;
import io.quiesce.steps.preflight.DrawnPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The order, the conditions and the repetitions of the rows that a diagram gives. */
class PlanOrderTest {

    private static Drawing approved() {
        return new Drawing("x").survey().approval();
    }

    private static DrawnPlan plan(String runbook, Drawing... phases) {
        Map<String, FileText> files = new TreeMap<>(Map.of("x.bpmn", FileText.of(runbook)));
        List.of(phases).forEach(phase -> files.put(phase.id() + ".bpmn", FileText.of(phase.text())));
        List.of("run-command.bpmn", "wait-until.bpmn")
                .forEach(file -> files.put(file, FileText.of(DrawnRuns.shipped(file))));
        return DrawnPlanner.plan(
                DrawnRunbook.of("x", files, Map.of(), PlanFixtures.STEPS)
                        .outline()
                        .actions(),
                PlanFixtures.whole(PlanFixtures.cluster("test-plain")),
                Map.of());
    }

    private static List<String> commands(Drawing runbook, Drawing... phases) {
        return plan(runbook.text(), phases).rows().stream()
                .map(DrawnRow::command)
                .toList();
    }

    @Test
    void aLongBranchComesBeforeWhatFollowsIt() {
        Drawing runbook = approved()
                .branch("${drain}", then -> then.change("a").change("b").change("c"), otherwise -> {})
                .step("shutDownHosts", "nodes", "all");

        assertThat(commands(runbook))
                .containsExactly(
                        "a (only if: Needed? [drain is true])",
                        "b (only if: Needed? [drain is true])",
                        "c (only if: Needed? [drain is true])",
                        "shutdown -h now");
    }

    @Test
    void theDefaultFlowHasTheOppositeCondition() {
        assertThat(commands(
                        approved().branch("${reboot}", then -> then.change("a"), otherwise -> otherwise.change("b"))))
                .containsExactly("a (only if: Needed? [reboot is true])", "b (only if: Needed? [reboot is false])");
    }

    @Test
    void neitherALabelNorTheWordApproveHidesACondition() {
        String runbook = approved()
                .change("a")
                .branch("${mood == 'approve'}", then -> then.change("b"), otherwise -> {})
                .text()
                .replace("<sequenceFlow ", "<sequenceFlow name='always' ");

        assertThat(plan(runbook).rows())
                .extracting(DrawnRow::when)
                .containsExactly("", "Needed? always [${mood == 'approve'}]");
    }

    @Test
    void onlyTheAnswerAtTheApprovalIsLeftOutOfTheConditions() {
        String runbook = approved().change("a").text().replace("${decision", "${mood");

        assertThat(plan(runbook).rows()).extracting(DrawnRow::when).containsExactly("${mood == 'approve'}");
    }

    @Test
    void aStepThatTwoBranchesLeadToHasBothConditions() {
        String runbook = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                    xmlns:c="http://camunda.org/schema/1.0/bpmn" targetNamespace="x">
                  <process id="x" isExecutable="true">
                    <startEvent id="Start"/>
                    <exclusiveGateway id="First" default="F3"/>
                    <exclusiveGateway id="Second" default="F5"/>
                    <serviceTask id="Off" c:delegateExpression="${shutDownHosts}"><extensionElements><c:inputOutput>
                      <c:inputParameter name="nodes">all</c:inputParameter>
                    </c:inputOutput></extensionElements></serviceTask>
                    <endEvent id="End"/>
                    <sequenceFlow id="F1" sourceRef="Start" targetRef="First"/>
                    <sequenceFlow id="F2" sourceRef="First" targetRef="Off"><conditionExpression>${a}</conditionExpression></sequenceFlow>
                    <sequenceFlow id="F3" sourceRef="First" targetRef="Second"/>
                    <sequenceFlow id="F4" sourceRef="Second" targetRef="Off"><conditionExpression>${b}</conditionExpression></sequenceFlow>
                    <sequenceFlow id="F5" sourceRef="Second" targetRef="End"/>
                  </process>
                </definitions>""";

        assertThat(plan(runbook).rows()).extracting(DrawnRow::when).containsExactly("(${a}) or (not ${a}; ${b})");
    }

    @Test
    void aMultiInstanceCallSaysHowOftenItRuns() {
        String runbook = approved()
                .call("run-command", "nodes", "all", "command", "restart ledger")
                .text()
                .replace(
                        "</callActivity>",
                        "<multiInstanceLoopCharacteristics isSequential='true'><loopCardinality>3</loopCardinality>"
                                + "</multiInstanceLoopCharacteristics></callActivity>");

        assertThat(plan(runbook).rows())
                .extracting(DrawnRow::command)
                .containsExactly("restart ledger (repeats: 3 times in a row)");
    }

    @Test
    void aParallelCallForEachOfAListSaysSoAndWhenItEndsEarly() {
        String runbook = approved()
                .call("run-command", "nodes", "all", "command", "restart ledger")
                .text()
                .replace(
                        "</callActivity>",
                        "<multiInstanceLoopCharacteristics c:collection='${pools}'>"
                                + "<completionCondition>${enough}</completionCondition>"
                                + "</multiInstanceLoopCharacteristics></callActivity>");

        assertThat(plan(runbook).rows())
                .extracting(DrawnRow::command)
                .containsExactly(
                        "restart ledger (repeats: once for each of ‹pools› in parallel, or until enough is true)");
    }

    @Test
    void aLoopComesWholeBeforeWhatFollowsIt() {
        Drawing runbook = approved()
                .times(2, outer -> outer.loop(body -> body.change("a"), "${more}", back -> back.change("b")))
                .change("c");

        assertThat(commands(runbook))
                .containsExactly(
                        "a (repeats: 2 times in a row, and in a loop, as long as Again? [more is true])",
                        "b (only if: Again? [more is true]; repeats: 2 times in a row, and in a loop, as long as Again? [more is true])",
                        "c");
    }

    @Test
    void aPhaseThatIsCalledTwiceIsListedTwiceAndARetryByAPersonIsNoRepetition() {
        Drawing phase = new Drawing("phase")
                .call("wait-until", "nodes", "all", "ask", "first", "command", "quiet")
                .call("run-command", "nodes", "all", "command", "stop");

        assertThat(commands(approved().call("phase").read("look").call("phase"), phase))
                .containsExactly("wait on: quiet", "stop", "read-only: look", "wait on: quiet", "stop");
    }

    @Test
    void parallelBranchesSaySoAndWithoutAJoinWhatFollowsRunsForEach() {
        Drawing runbook = approved()
                .parallel("parallelGateway", one -> one.change("a").change("b"), other -> other.change("c"))
                .change("d")
                .parallel("exclusiveGateway", one -> one.change("e"), other -> {})
                .change("f");

        assertThat(commands(runbook))
                .containsExactly(
                        "a (in parallel: branch 1 of 2 from 'Fork')",
                        "b (in parallel: branch 1 of 2 from 'Fork')",
                        "c (in parallel: branch 2 of 2 from 'Fork')",
                        "d",
                        "e",
                        "f (repeats: once for each branch from 'Fork')");
    }

    @Test
    void handlersAreListedWithTheirEvents() {
        Drawing runbook = approved()
                .onAbort(handler -> handler.change("undo"))
                .change("a")
                .orElse(handler -> handler.change("repair"))
                .change("b");

        assertThat(plan(runbook.text()).rows())
                .extracting(DrawnRow::what, row -> row.when().replaceAll("_[0-9]+", ""))
                .containsExactly(
                        tuple("a", ""),
                        tuple("repair", "'serviceTask' fails"),
                        tuple("b", ""),
                        tuple("undo", "'Begun' [message] occurs"));
    }

    @Test
    void callsThatMultiplyBeyondTheMaximumBlockThePlan() {
        List<Drawing> phases = new ArrayList<>(List.of(new Drawing("p30").change("a")));
        for (int i = 0; i < 30; i++) {
            phases.add(new Drawing("p" + i).call("p" + (i + 1)).call("p" + (i + 1)));
        }

        assertThat(plan(approved().call("p0").text(), phases.toArray(Drawing[]::new))
                        .findings())
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(FindingSeverity.BLOCKS);
                    assertThat(finding.code()).isEqualTo(DiagramCode.TOO_MANY_STEPS.id());
                    assertThat(finding.values().get("maximum")).containsExactly("5000");
                });
    }
}
