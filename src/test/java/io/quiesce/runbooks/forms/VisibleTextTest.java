package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.spin.plugin.variable.SpinValues;
import org.camunda.spin.plugin.variable.value.JsonValue;
import org.junit.jupiter.api.Test;

class VisibleTextTest {

    @Test
    void leaveOrdinaryTextAlone() {
        assertThat(VisibleText.reveal("Ändern: 100 %\n\tübermorgen, שלום, 東京 ✓"))
                .isEqualTo("Ändern: 100 %\n\tübermorgen, שלום, 東京 ✓");
    }

    /** Behind the mark a page would show "gpj.exe" as "exe.jpg". */
    @Test
    void replaceTextDirectionMarks() {
        assertThat(VisibleText.reveal("a\u202Egpj.exe")).isEqualTo("a[U+202E]gpj.exe");
        assertThat(VisibleText.reveal("\u2066x\u2069\u200F")).isEqualTo("[U+2066]x[U+2069][U+200F]");
    }

    @Test
    void replaceInvisibleAndControlCharacters() {
        assertThat(VisibleText.reveal("ovs\u200B-m1\uFEFF\u00AD")).isEqualTo("ovs[U+200B]-m1[U+FEFF][U+00AD]");
        assertThat(VisibleText.reveal("\u001b[31m\r\u0000\u007f\u0085"))
                .isEqualTo("\u241b[31m\u240d\u2400\u2421[U+0085]");
        assertThat(VisibleText.reveal("\uDB40\uDC41"))
                .as("a tag, beyond 16 bits")
                .isEqualTo("[U+E0041]");
    }

    @Test
    void areInAllTextsOfAFormsValues() throws IOException {
        VariableMap values = Variables.createVariables()
                .putValueTyped("reason", Variables.stringValue("x\u202Ey"))
                .putValueTyped("left", Variables.integerValue(3))
                .putValueTyped(
                        "drain",
                        SpinValues.jsonValue("{\"rows\":[{\"what\":\"\\u202edb\"}],\"left\":3}")
                                .create());

        FormValues.withVisibleText(values);

        assertThat(values.getValueTyped("reason").getValue()).isEqualTo("x[U+202E]y");
        assertThat(values.getValueTyped("left").getValue()).isEqualTo(3);
        JsonValue drain = values.getValueTyped("drain");
        assertThat(new ObjectMapper().readTree(drain.getValueSerialized()))
                .isEqualTo(new ObjectMapper().readTree("{\"rows\":[{\"what\":\"[U+202E]db\"}],\"left\":3}"));
    }
}
