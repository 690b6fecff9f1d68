package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.SizeCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ShippedRunbooksTest {

    static Stream<String> runbooks() {
        return Shipped.RUNBOOKS.stream().map(Runbook::id);
    }

    @ParameterizedTest
    @MethodSource("runbooks")
    void passEveryRule(String runbook) {
        assertThat(Shipped.broken(Shipped.runbook(runbook))).isEqualTo(List.of());
    }

    /** A longer command belongs in a script, where people can read it and linters check it. */
    @Test
    void haveNoCommandLongerThan200Characters() {
        Set<String> fields = Set.of("command", "before", "after");
        List<String> commands = new ArrayList<>();
        for (String xml : Shipped.DIAGRAMS.values()) {
            BpmnModelInstance diagram = DiagramText.read(xml);
            diagram.getModelElementsByType(CamundaIn.class).stream()
                    .filter(in -> fields.contains(String.valueOf(in.getCamundaTarget())))
                    .forEach(in -> commands.add(String.valueOf(in.getCamundaSourceExpression())));
            diagram.getModelElementsByType(CamundaInputParameter.class).stream()
                    .filter(input -> fields.contains(input.getCamundaName()))
                    .forEach(input -> commands.add(input.getTextContent()));
        }

        assertThat(commands)
                .hasSizeGreaterThan(20)
                .allSatisfy(command -> assertThat(command).hasSizeLessThanOrEqualTo(200));
    }

    @Test
    void theJarHasEveryScript() throws IOException {
        assertThat(RunbookFiles.scriptsInJar().keySet())
                .isNotEmpty()
                .containsAll(ScriptFolder.readAll(Path.of("processes"), SizeCheck.ofFolder())
                        .keySet());
    }
}
