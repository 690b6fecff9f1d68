package io.quiesce.runbooks.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.impl.bpmn.parser.BpmnParser;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.engine.impl.util.xml.Parse;
import org.camunda.bpm.engine.impl.util.xml.Parser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CompiledSchemaParserTest {

    private static final Parser ORIGINAL = new BpmnParser(null, null);

    @ParameterizedTest
    @MethodSource("io.quiesce.runbooks.files.DiagramSamples#all")
    void readsAndRefusesWhatTheEnginesParserDoes(String text) {
        Parse original = new Parse(ORIGINAL) {};
        original.setSchemaResource(String.valueOf(getClass().getResource("/" + BpmnParser.BPMN_20_SCHEMA_LOCATION)));
        Parse compiled = new Parse(new CompiledSchemaParser(ORIGINAL)) {};

        assertThat(outcome(compiled, text)).isEqualTo(outcome(original, text));
    }

    private static String outcome(Parse parse, String text) {
        try {
            parse.sourceString(text).execute();
        } catch (ProcessEngineException refused) {
            return refused.getMessage();
        }
        return parse.getProblems() + describe(parse.getRootElement());
    }

    private static String describe(Element element) {
        String attributes = element.attributes().stream()
                .sorted()
                .map(key -> key + "=" + element.attribute(key))
                .collect(Collectors.joining(" "));
        return "%d %s %s %s [%s]%n"
                        .formatted(
                                element.getLine(),
                                element.getUri(),
                                element.getTagName(),
                                attributes,
                                element.getText())
                + element.elements().stream()
                        .map(CompiledSchemaParserTest::describe)
                        .collect(Collectors.joining());
    }
}
