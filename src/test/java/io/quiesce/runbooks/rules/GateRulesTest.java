package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.flowIf;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static io.quiesce.runbooks.folder.Xml.step;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A check needs no handler before the approval. After it, no path may lead one person past its failure. */
class GateRulesTest {

    private static final String CHECK = step("Check", "runCheck", "nodes", "all", "command", "check-disks");
    private static final String STOP = step("Stop", "runCommand", "nodes", "all", "command", "db stop", "acts", "yes")
            + "<boundaryEvent id='NotStopped' attachedToRef='Stop'><errorEventDefinition/></boundaryEvent>"
            + flows("NotStopped", "End");
    private static final String PLAN = step("Survey", "surveyHosts") + question("Approve", "approve", "");
    private static final String FAILED =
            "<boundaryEvent id='Failed' attachedToRef='Check'><errorEventDefinition/></boundaryEvent>";

    @Test
    void aCheckBeforeTheApprovalCannotFail() {
        assertThat(broken(CHECK + PLAN + flows("Lease", "Check", "Survey", "Approve", "End")))
                .isEmpty();
        assertThat(broken(CHECK + PLAN + flows("Lease", "Survey", "Check", "Approve", "End")))
                .isEmpty();
    }

    @Test
    void aGateNeedsAHandler() {
        assertThat(broken(CHECK + PLAN + flows("Lease", "Survey", "Approve", "Check", "End")))
                .containsExactly(Rule.UNCAUGHT_ERROR);
        assertThat(broken(CHECK + flows("Lease", "Check", "End"))).containsExactly(Rule.UNCAUGHT_ERROR);
    }

    @Test
    void aFailedGateMustNotLeadStraightToAChange() {
        assertThat(broken(CHECK + FAILED + STOP + flows("Lease", "Check", "Stop", "End") + flows("Failed", "Stop")))
                .containsExactly(Rule.FORCE_NOT_CONFIRMED);
    }

    @ParameterizedTest
    @CsvSource({"'', Stop, false", "skip, Stop, false", "skip, Confirm, true"})
    void skippingAGateNeedsAConfirmation(String forceful, String afterSkip, boolean isSafe) {
        String ask = question("Ask", "retry,skip", forceful)
                + "<exclusiveGateway id='Next' default='Next-Check'/>"
                + flows("Failed", "Ask", "Next", "Check")
                + flowIf("Next", afterSkip, "${answer == 'skip'}");
        String confirm = isSafe ? question("Confirm", "confirm", "") + flows("Confirm", "Stop") : "";

        assertThat(broken(CHECK + FAILED + STOP + ask + confirm + flows("Lease", "Check", "Stop", "End")))
                .isEqualTo(isSafe ? List.of() : List.of(Rule.FORCE_NOT_CONFIRMED));
    }

    @ParameterizedTest
    @CsvSource({"Check, true", "Stop, false"})
    void aRetryMustRepeatTheGate(String afterRetry, boolean isSafe) {
        String ask = question("Ask", "retry", "") + flows("Failed", "Ask", afterRetry);

        assertThat(broken(CHECK + FAILED + STOP + ask + flows("Lease", "Check", "Stop", "End")))
                .isEqualTo(isSafe ? List.of() : List.of(Rule.FORCE_NOT_CONFIRMED));
    }

    @ParameterizedTest
    @CsvSource({"End, true", "Clean, true", "Stop, false"})
    void anAbandonMustNotLeadToAChange(String afterAbandon, boolean isSafe) {
        String ask = question("Ask", "abandon", "") + flows("Failed", "Ask", afterAbandon);
        String clean = step("Clean", "cleanUpRun") + flows("Clean", "End");

        assertThat(broken(CHECK + FAILED + STOP + ask + clean + flows("Lease", "Check", "Stop", "End")))
                .isEqualTo(isSafe ? List.of() : List.of(Rule.FORCE_NOT_CONFIRMED));
    }

    @Test
    void theSharedPhaseIsSafeUntilItsConfirmationIsInvertedOrItsRetryGoesOn() {
        String gate = Xml.call("Check", "run-check", in("nodes", "all") + in("command", "check-disks"));
        Map<String, String> files = Xml.withShipped(Xml.runbook(gate
                + Xml.handler("Abandoned", "<escalationEventDefinition/>")
                + STOP
                + flows("Lease", "Check", "Stop", "End")));

        assertThat(Shipped.broken(files)).extracting(Violation::rule).doesNotContain(Rule.FORCE_NOT_CONFIRMED);
        assertThat(Shipped.broken(Shipped.swapped(files, "run-check.bpmn", "== 'confirm'", "== 'refuse'")))
                .extracting(Violation::rule)
                .contains(Rule.FORCE_NOT_CONFIRMED);
        String retry = "sourceRef=\"Gateway_AfterFailure\" targetRef=\"%s\"";
        assertThat(Shipped.broken(Shipped.swapped(
                        files,
                        "run-check.bpmn",
                        retry.formatted("Gateway_CheckAgainJoin"),
                        retry.formatted("End_Done"))))
                .extracting(Violation::rule)
                .contains(Rule.FORCE_NOT_CONFIRMED);
    }

    @Test
    void aCheckMustOnlyRead() {
        String check = step("Check", "runCheck", "nodes", "all", "command", "systemctl stop db");

        assertThat(broken(check + PLAN + flows("Lease", "Check", "Survey", "Approve", "End")))
                .containsExactly(Rule.REFUSED_VALUE);
    }

    private static String question(String id, String choices, String forceful) {
        return """
                <userTask id='%s'><extensionElements>
                <camunda:inputOutput><camunda:inputParameter name='decision'/>
                <camunda:outputParameter name='answer'>${decision}</camunda:outputParameter></camunda:inputOutput>
                <camunda:properties><camunda:property name='choices' value='%s'/>
                <camunda:property name='forceful' value='%s'/></camunda:properties></extensionElements></userTask>""".formatted(id, choices, forceful);
    }

    /** Returns the rules that the element Check breaks. */
    private static List<Rule> broken(String body) {
        return Shipped.broken(Xml.runbook(body)).stream()
                .filter(violation -> "Check".equals(violation.element()))
                .map(Violation::rule)
                .toList();
    }
}
