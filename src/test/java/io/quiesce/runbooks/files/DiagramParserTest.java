package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.xml.ModelException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DiagramParserTest {

    private static final DiagramParser PARSER = new DiagramParser();

    @ParameterizedTest
    @MethodSource("io.quiesce.runbooks.files.DiagramSamples#all")
    void readsAndRefusesWhatCamundasParserDoes(String text) {
        assertThat(outcome(PARSER::parseModelFromStream, text)).isEqualTo(outcome(Bpmn::readModelFromStream, text));
    }

    /** The targets of flows are found only if the parser has marked the ids as such. */
    private static String outcome(Function<InputStream, BpmnModelInstance> parser, String text) {
        BpmnModelInstance model;
        try {
            model = parser.apply(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (ModelException refused) {
            return refused + " " + refused.getCause();
        }
        return Bpmn.convertToString(model)
                + model.getModelElementsByType(SequenceFlow.class).stream()
                        .map(flow -> flow.getTarget().getId())
                        .toList();
    }
}
