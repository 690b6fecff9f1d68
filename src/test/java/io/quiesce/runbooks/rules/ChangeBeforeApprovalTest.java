package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.call;
import static io.quiesce.runbooks.folder.Xml.flowIf;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static io.quiesce.runbooks.folder.Xml.parameters;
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

/** The rules refuse a change that a run may reach before the approval, however the diagram leads there. */
class ChangeBeforeApprovalTest {

    private static final String STOP = "systemctl stop postgresql";
    private static final String CHANGE = step("Stop", "runCommand", "nodes", "all", "command", STOP, "acts", "yes");
    private static final String APPROVAL = "<userTask id='Approve'><extensionElements><camunda:properties>"
            + "<camunda:property name='choices' value='approve'/></camunda:properties></extensionElements></userTask>";
    private static final String PLAN = step("Survey", "surveyHosts") + APPROVAL + flows("Survey", "Approve", "End");
    private static final String SET_TO_NO = call("Set", "choose", out("no"));

    @Test
    void aCallOfTheCommandPhaseIsAChange() {
        String stop = call("Stop", "run-command", in("nodes", "all") + in("command", STOP));

        String abandoned = Xml.handler("Abandoned", "<escalationEventDefinition/>");

        assertThat(unapproved(stop + abandoned + PLAN + flows("Lease", "Stop", "Survey")))
                .containsExactly("Task_ActByCommand");
    }

    @Test
    void onlyACallThatSaysSoIsReadOnly() {
        String ask = call("Ask", "run-command", in("nodes", "all") + in("command", "uptime") + in("acts", "no"));
        String stop = call("Stop", "run-command", in("nodes", "all") + in("command", STOP) + in("acts", "yes"));
        String rest = Xml.handler("Abandoned", "<escalationEventDefinition/>") + PLAN;

        assertThat(unapproved(ask + rest + flows("Lease", "Ask", "Survey"))).isEmpty();
        assertThat(unapproved(ask + stop + rest + flows("Lease", "Ask", "Stop", "Survey")))
                .containsExactly("Task_ActByCommand");
    }

    @Test
    void aCommandMayBeAChangeIfAnExpressionSaysWhether() {
        String stop = step("Stop", "runCommand", "nodes", "all", "command", "ledger-ctl off", "acts", "${reason}");

        assertThat(unapproved(stop + PLAN + flows("Lease", "Stop", "Survey"))).containsExactly("Stop");
    }

    @Test
    void anApprovalWithoutASurveyStillComesFirst() {
        assertThat(unapproved(CHANGE + APPROVAL + flows("Lease", "Stop", "Approve", "End")))
                .containsExactly("Stop");
        assertThat(unapproved(CHANGE + APPROVAL + flows("Lease", "Approve", "Stop", "End")))
                .isEmpty();
        assertThat(unapproved(CHANGE + flows("Lease", "Stop", "End"))).isEmpty();
    }

    @Test
    void aTimerStartIsFollowedToo() {
        String timer = "<startEvent id='Weekly'><timerEventDefinition><timeCycle>R/P7D</timeCycle>"
                + "</timerEventDefinition></startEvent>";

        assertThat(unapproved(timer + CHANGE + PLAN + flows("Lease", "Survey") + flows("Weekly", "Stop", "Survey")))
                .containsExactly("Stop");
    }

    @Test
    void aBranchThatAKnownValueRulesOutIsNotReported() {
        assertThat(unapproved(SET_TO_NO + flows("Lease", "Set", "First") + stopIf("${stopFirst == 'yes'}")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "True, ${stopFirst == true}",
                "no, ${stopFirst == false}",
                "TRUE, ${stopFirst and true}",
                "01, ${stopFirst == 1}"
            })
    void aComparisonThatTheEngineConvertsGoesBothWays(String value, String condition) {
        assertThat(unapproved(call("Set", "choose", out(value)) + flows("Lease", "Set", "First") + stopIf(condition)))
                .containsExactly("Stop");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aCallThatTakesAllVariablesBackMayOverwriteAny(boolean inSubProcess) {
        String takesAll = call("Again", "choose", "<camunda:out variables='all'/>");
        String again = inSubProcess ? Xml.box("Box", takesAll + flows("Box_Start", "Again", "Box_End")) : takesAll;

        assertThat(unapproved(SET_TO_NO
                        + again
                        + flows("Lease", "Set", inSubProcess ? "Box" : "Again", "First")
                        + stopIf("${stopFirst == 'yes'}")))
                .containsExactly("Stop");
    }

    @Test
    void aParallelBranchMayOverwriteAVariable() {
        String beside = "<parallelGateway id='Fork'/><task id='Other'>%s</task>"
                .formatted(parameters("output", "stopFirst", "yes"));

        assertThat(unapproved(SET_TO_NO
                        + beside
                        + flows("Lease", "Set", "Fork", "First")
                        + flows("Fork", "Other", "End")
                        + stopIf("${stopFirst == 'yes'}")))
                .containsExactly("Stop");
    }

    @Test
    void aCaughtErrorMayOverwriteAVariable() {
        String caught = step("Read", "runCommand", "nodes", "all", "command", "uptime")
                + "<boundaryEvent id='Caught' attachedToRef='Read'>"
                + "<errorEventDefinition camunda:errorCodeVariable='stopFirst'/></boundaryEvent>";

        assertThat(unapproved(SET_TO_NO
                        + caught
                        + flows("Lease", "Set", "Read", "First")
                        + flows("Caught", "First")
                        + stopIf("${stopFirst == 'StepFailed'}")))
                .containsExactly("Stop");
    }

    @Test
    void anExceptionToAnotherRuleDoesNotHideAChange() {
        String wait = call("Wait", "wait-until", in("nodes", "all") + in("ask", "first") + in("command", "true"))
                + CHANGE
                + PLAN
                + flows("Lease", "Wait", "Stop", "Survey")
                + "<textAnnotation id='Note'><text>Exception to abandonment-ignored: only a pause</text></textAnnotation>"
                + "<association id='Line' sourceRef='Wait' targetRef='Note'/>";

        assertThat(unapproved(wait)).containsExactly("Stop");
    }

    private static String out(String value) {
        return "<camunda:out target='stopFirst' sourceExpression='%s'/>".formatted(value);
    }

    private static String stopIf(String condition) {
        return "<exclusiveGateway id='First' default='First-Survey'/>"
                + CHANGE
                + PLAN
                + flowIf("First", "Stop", condition)
                + flows("First", "Survey")
                + flows("Stop", "Survey");
    }

    private static List<String> unapproved(String body) {
        Map<String, String> files = Xml.runbook(Xml.CATCH_ALL + body);
        files.put("choose.bpmn", Xml.phase("choose", "<startEvent id='S'/><endEvent id='E'/>" + flows("S", "E")));
        return Shipped.broken(Xml.withShipped(files)).stream()
                .filter(violation -> violation.rule() == Rule.PLAN_NOT_APPROVED)
                .map(Violation::element)
                .toList();
    }
}
