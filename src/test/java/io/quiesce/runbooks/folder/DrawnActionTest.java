package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrawnActionTest {

    private static final StepCatalogue STEPS = StepCatalogue.scan("io.quiesce.**.steps");

    private static List<DrawnAction> acts(String runbook, Map<String, String> files) {
        return DrawnRunbook.of(runbook, Shipped.submission(files).files(), Map.of(), STEPS)
                .outline()
                .actions();
    }

    @Test
    void areListedInFlowOrderWithTheirConditions() {
        String diagram = Bpmn.convertToString(Bpmn.createExecutableProcess("ceph-x")
                .startEvent()
                .serviceTask("First")
                .name("Set noout")
                .camundaDelegateExpression("${runCommand}")
                .camundaInputParameter("command", "ceph osd set noout")
                .exclusiveGateway("Left")
                .name("Any client left?")
                .condition("yes", "${left != '0'}")
                .serviceTask("Second")
                .name("Stop clients")
                .camundaDelegateExpression("${runCommand}")
                .exclusiveGateway("Join")
                .serviceTask("Third")
                .name("Stop OSDs")
                .camundaDelegateExpression("${runCommand}")
                .endEvent()
                .moveToNode("Left")
                .condition("no", "${left == '0'}")
                .connectTo("Join")
                .done());

        List<DrawnAction> acts = acts("ceph-x", Map.of("x.bpmn", diagram));

        assertThat(acts).extracting(DrawnAction::name).containsExactly("Set noout", "Stop clients", "Stop OSDs");
        assertThat(acts.get(0).inputs()).containsEntry("command", "ceph osd set noout");
        assertThat(acts)
                .extracting(drawn -> drawn.placement().when())
                .containsExactly(List.of(), List.of("Any client left? yes [${left != '0'}]"), List.of());
        assertThat(acts)
                .extracting(DrawnAction::after)
                .containsExactly(List.of(), List.of("Set noout"), List.of("Stop clients", "Set noout"));
    }

    /** Editors draw links in place of long flows. */
    @Test
    void areFoundBehindALink() {
        String diagram = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="x">
                  <process id="x" isExecutable="true">
                    <startEvent id="Start"/>
                    <serviceTask id="A" name="First" camunda:delegateExpression="${runCommand}"/>
                    <intermediateThrowEvent id="From"><linkEventDefinition name="on"/></intermediateThrowEvent>
                    <intermediateCatchEvent id="To"><linkEventDefinition name="on"/></intermediateCatchEvent>
                    <serviceTask id="B" name="Second" camunda:delegateExpression="${runCommand}"/>
                    <sequenceFlow id="F1" sourceRef="Start" targetRef="A"/>
                    <sequenceFlow id="F2" sourceRef="A" targetRef="From"/>
                    <sequenceFlow id="F3" sourceRef="To" targetRef="B"/>
                  </process>
                </definitions>
                """;

        assertThat(acts("x", Map.of("x.bpmn", diagram)))
                .extracting(DrawnAction::after)
                .containsExactly(List.of(), List.of("First"));
    }

    /** Editors write conditions by hand. */
    @ParameterizedTest
    @CsvSource({
        "${decision == 'confirm'}, true",
        "${decision == \"confirm\"}, true",
        "${decision.equals('confirm')}, true",
        "${decision != 'confirm'}, false",
        "${!(decision == 'confirm')}, false"
    })
    void areForcefulWhereTheConditionAsksForConfirm(String condition, boolean forceful) {
        String diagram = Bpmn.convertToString(Bpmn.createExecutableProcess("x")
                .startEvent()
                .exclusiveGateway("Which")
                .condition("this", condition)
                .serviceTask("Act")
                .camundaDelegateExpression("${runCommand}")
                .moveToNode("Which")
                .endEvent()
                .done());

        assertThat(acts("x", Map.of("x.bpmn", diagram)))
                .extracting(drawn -> drawn.placement().forceful())
                .containsExactly(forceful);
    }

    /** Several calls of a phase would look alike. */
    @Test
    void haveTheNameOfTheCallThatTellsThemWhatToDo() {
        assertThat(acts("ceph-shutdown", Shipped.runbook("ceph-shutdown")))
                .filteredOn(act -> act.bean().equals("actByCommand"))
                .extracting(DrawnAction::name)
                .containsExactly(
                        "Record state before",
                        "Take CephFS down",
                        "Set noout",
                        "Stop OSDs",
                        "Stop MDS and managers",
                        "Stop monitors");
    }

    @Test
    void ofAShippedRunbookHaveThoseOfItsPhases() {
        List<DrawnAction> acts = acts("open-vstorage-shutdown", Shipped.runbook("open-vstorage-shutdown"));

        assertThat(acts)
                .extracting(DrawnAction::bean)
                .containsSubsequence("askVirtualMachinesToStop", "beginFlush", "deleteSnapshots", "powerOffNodes");
        DrawnAction destroy = only(acts, "destroyVirtualMachines");
        assertThat(destroy.placement().when()).anyMatch(when -> when.contains("destroy"));
        assertThat(destroy.placement().forceful()).isTrue();
        DrawnAction flush = only(acts, "beginFlush");
        assertThat(flush.after()).contains("Stop virtual machines");
        assertThat(flush.placement().forceful()).isFalse();
    }

    @Test
    void ofAShippedRunbookComeAfterItsApprovalWhichIsNoConditionOfTheirs() {
        List<DrawnAction> acts = Shipped.RUNBOOKS.stream()
                .flatMap(runbook -> acts(runbook.id(), runbook.resources()).stream())
                .filter(act -> !act.bean().equals("runCheck"))
                .toList();

        assertThat(acts).isNotEmpty().allSatisfy(act -> {
            assertThat(act.stage()).isEqualTo(DrawnAction.Stage.LATER);
            assertThat(act.placement().when()).noneMatch(when -> when.contains("[${planDecision == 'approve'}]"));
        });
    }

    private static DrawnAction only(List<DrawnAction> acts, String bean) {
        var found = acts.stream().filter(act -> act.bean().equals(bean)).toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }
}
