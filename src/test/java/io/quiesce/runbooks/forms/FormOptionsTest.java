package io.quiesce.runbooks.forms;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormOptionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"'valuesKey': 'nodes'", "'values': [null, {'value': 'n1', 'label': 'n1'}]"})
    void aNullAmongTheOptionsIsLeftOut(String options) {
        String form = "{'components': [{'type': 'select', 'key': 'node', %s}]}".formatted(options);

        AskedForm read = new FormReader()
                .read(Form.ofDeployed(form.replace('\'', '"')), Map.of("nodes", Arrays.asList("n1", null)));

        assertThat(read.fields().get(0).options()).containsExactly(new FormOption("n1", "n1"));
    }
}
