package io.quiesce.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.lab.state.LabException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabPythonTest {

    @Test
    void skipsCandidatesThatAreMissingOrBroken() {
        Path python = LabPython.find();

        assertThat(LabPython.firstUsable(List.of("/nowhere/python3", "false", "true", python.toString())))
                .isEqualTo(python);
    }

    @Test
    void namesTheCandidatesIfNoneWorks() {
        assertThatThrownBy(() -> LabPython.firstUsable(List.of("/nowhere/python3", "false")))
                .isInstanceOf(LabException.class)
                .hasMessageContainingAll("3.9", "/nowhere/python3", "false");
    }
}
