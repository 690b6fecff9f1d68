package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.box;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.handler;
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

/** The rules that keep a run answerable: its abort reaches one handler, and its questions can be answered. */
class AnswerableRunbookTest {

    private static final String ABORT = "<messageEventDefinition messageRef='Message'/>";
    private static final String DECISION =
            "{'type': 'radio', 'key': 'decision', 'values': [{'value': 'yes'}, {'value': 'no'}] %s}";

    @Test
    void anAbortHandlerWithinTheScopeOfAnotherIsRefused() {
        String outer = handler("Outer", ABORT) + flows("Lease", "Work", "End");
        String boundary = "<boundaryEvent id='Border' attachedToRef='Work'>%s</boundaryEvent>".formatted(ABORT);

        assertThat(secondHandlers(outer + work("Work", handler("Inner", ABORT))))
                .containsExactly("Inner_Start");
        assertThat(secondHandlers(outer + work("Work", "") + boundary)).containsExactly("Border");
    }

    @Test
    void subProcessesInARowMayEachHaveAnAbortHandler() {
        assertThat(secondHandlers(work("One", handler("First", ABORT))
                        + work("Two", handler("Second", ABORT))
                        + flows("Lease", "One", "Two", "End")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    , 'readonly': true                    | ""                                 | true
                    , 'readonly': '=true'                 | ""                                 | true
                    , 'conditional': {'hide': '= 1 = 1'}  | ""                                 | true
                    ""                                    | , 'conditional': {'hide': '=true'} | true
                    , 'readonly': '=blocked'              | ""                                 | false
                    , 'conditional': {'hide': '=false'}   | , 'readonly': false                | false
                    """)
    void aDecisionThatNobodyCanMakeIsRefused(String ofField, String ofGroup, boolean isRefused) {
        String group = "{'type': 'group', 'components': [%s] %s}".formatted(DECISION.formatted(ofField), ofGroup);

        assertThat(elements(Rule.CHOICES_NOT_OFFERED, question(group, "custom")))
                .hasSize(isRefused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"custom, false", "approve-plan, true", "invented, true"})
    void aDeclaredQuestionMustFitItsChoices(String declared, boolean isRefused) {
        assertThat(elements(Rule.QUESTION_MISFIT, question(DECISION.formatted(""), declared)))
                .hasSize(isRefused ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"restart, false", "' ', false", "reboot, true"})
    void aDeclaredPurposeMustBeKnown(String declared, boolean isRefused) {
        String extension = "<extensionElements><camunda:properties><camunda:property name='runPurpose' value='%s'/>"
                + "</camunda:properties></extensionElements><startEvent";
        Map<String, String> files = Shipped.swapped(
                Xml.runbook(flows("Lease", "End")), Xml.FILE, "<startEvent", extension.formatted(declared));

        assertThat(elements(Rule.REFUSED_VALUE, files)).hasSize(isRefused ? 1 : 0);
    }

    private static Map<String, String> question(String components, String declared) {
        String task = """
                <userTask id='Ask' camunda:formRef='ask' camunda:formRefBinding='deployment'><extensionElements>
                  <camunda:properties><camunda:property name='choices' value='yes,no'/>
                  <camunda:property name='questionType' value='%s'/></camunda:properties>
                </extensionElements></userTask>""";
        Map<String, String> files = Xml.runbook(task.formatted(declared) + flows("Lease", "Ask", "End"));
        files.put("ask.form", Xml.form("ask", components));
        return files;
    }

    private static String work(String id, String handler) {
        return box(id, handler + flows(id + "_Start", id + "_End"));
    }

    private static List<String> secondHandlers(String body) {
        String message = "</process><message id='Message' name='Abort'/>";
        return elements(Rule.SECOND_ABORT_HANDLER, Shipped.swapped(Xml.runbook(body), Xml.FILE, "</process>", message));
    }

    private static List<String> elements(Rule rule, Map<String, String> files) {
        List<Violation> violations = Shipped.broken(files);
        assertThat(violations).extracting(Violation::rule).doesNotContain(Rule.UNREADABLE_FILE);
        return violations.stream()
                .filter(violation -> violation.rule() == rule)
                .map(Violation::element)
                .toList();
    }
}
