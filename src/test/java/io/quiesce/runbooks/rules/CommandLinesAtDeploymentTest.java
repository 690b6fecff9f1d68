package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.call;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLinesAtDeploymentTest {

    private static final String REMEDY = "sh -c 'echo \"$1\"' sh ";

    @Test
    void theNewTemplateNeedsAnAnswerAndTheReleasedOneKeepsItsDefault() {
        assertThat(refused(task(5, "uptime", ""), "")).containsExactly("'Does it change something?' has no answer.");
        assertThat(refused(task(5, "uptime", parameter("acts", "")), "")).hasSize(1);
        assertThat(refused(task(5, "uptime", parameter("acts", "no")), "")).isEmpty();
        assertThat(refused(task(4, "uptime", ""), "")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout 60 systemctl stop 'postgresql@*'", "nice sudo ceph osd unset noout"})
    void aWellKnownChangeCannotPassAsReadOnly(String line) {
        assertThat(refused(task(4, line, ""), "")).singleElement().asString().contains("changes something");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh -c 'echo '{{reason}}", "echo {{reason}} | sudo bash"})
    void theReasonIsRefusedAsCodeWithASafeRemedy(String line) {
        assertThat(refused(task(4, "uptime", ""), line))
                .singleElement()
                .asString()
                .contains(REMEDY + "{{reason}}");
    }

    @Test
    void anAnswerOfAHostIsRefusedAsCodeButAFactIsNot() {
        String keeps = task(4, "whoami", parameter("keepAs", "who"));

        assertThat(refused(keeps, "su -c {{who}}")).singleElement().asString().contains(REMEDY + "{{who}}");
        assertThat(refused(keeps, "su -c {{script}}")).isEmpty();
        assertThat(refused(keeps, REMEDY + "{{who}}")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dpkg-query -W -f='\\${Version}' bash", "echo \\#{a}"})
    void anEscapedExpressionIsRefusedWithAWayToWriteIt(String line) {
        assertThat(refused(task(4, "uptime", ""), line))
                .singleElement()
                .asString()
                .contains("'$''{Version}'");
        assertThat(refused(task(4, "dpkg-query -W -f='$''{Version}' bash", ""), ""))
                .isEmpty();
    }

    /** Returns the refused values of a runbook with this task, followed by a call that runs the line. */
    private static List<String> refused(String task, String line) {
        String call = call(
                "Call",
                "run-command",
                in("nodes", "all") + in("command", line.isEmpty() ? "sync" : line.replace("\"", "&quot;")));
        return Shipped.broken(Xml.withShipped(Xml.runbook(task + call + flows("Lease", "Task", "Call", "End"))))
                .stream()
                .filter(violation -> violation.rule() == Rule.REFUSED_VALUE)
                .map(Violation::problem)
                .toList();
    }

    private static String task(int version, String line, String more) {
        return """
                <serviceTask id="Task" camunda:asyncBefore="true" camunda:delegateExpression="${runCommand}"
                    camunda:modelerTemplate="io.quiesce.steps.runCommand" camunda:modelerTemplateVersion="%d">
                  <extensionElements><camunda:inputOutput>%s</camunda:inputOutput></extensionElements>
                </serviceTask>""".formatted(version, parameter("nodes", "all") + parameter("command", line) + more);
    }

    private static String parameter(String name, String value) {
        return "<camunda:inputParameter name=\"%s\">%s</camunda:inputParameter>".formatted(name, value);
    }
}
