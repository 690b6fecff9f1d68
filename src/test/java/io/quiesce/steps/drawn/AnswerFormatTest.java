package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerFormatTest {

    /** As ceph prints it: an empty line first. */
    private static final String JSON =
            "\n{\"quorum_names\":[\"a\",\"b c\"],\"none\":[],\"pg_summary\":{\"num_pgs\":33,\"ok\":true,\"left\":null}}\n";

    private static List<String> answer(String how, int code, String said) {
        return new AnswerFormat(how)
                .extract(new Exited(code, Output.of(said), Output.EMPTY))
                .values();
    }

    @ParameterizedTest
    @CsvSource({
        "text, ' two words\n', two words",
        "text, ' \n', ''",
        "lines, 'a\r\n\n b \n', 'a|b'",
        "lines, '', ''",
        "code, x, 16"
    })
    void isTheWholeTextItsLinesOrTheExitCode(String how, String said, String values) {
        assertThat(String.join("|", answer(how, 16, said))).isEqualTo(values);
    }

    @ParameterizedTest
    @CsvSource({
        "/quorum_names, a|b c",
        "/quorum_names/1, b c",
        "/none, ''",
        "/pg_summary/num_pgs, 33",
        "/pg_summary/ok, true"
    })
    void isAFieldOfAJsonDocument(String how, String values) {
        assertThat(how).matches(AnswerFormat.PATTERN);
        assertThat(String.join("|", answer(how, 0, JSON))).isEqualTo(values);
    }

    @Test
    void saysWhyAJsonFieldCannotBeRead() {
        assertThatThrownBy(() -> answer("/pg_summary/num_pg", 0, JSON))
                .hasMessage("its answer has no field /pg_summary/num_pg");
        assertThatThrownBy(() -> answer("/pg_summary/left", 0, JSON))
                .hasMessage("its answer has null in /pg_summary/left");
        assertThatThrownBy(() -> answer("/a", 0, "HEALTH_OK")).hasMessageStartingWith("its answer is no JSON: ");
    }

    /** A loop over pools prints one document for each. */
    @Test
    void severalDocumentsAreNoAnswer() {
        assertThatThrownBy(() -> answer("/left", 0, "{\"left\":0}\n{\"left\":7}\n"))
                .hasMessage("its answer has more than one JSON document");
    }

    @Test
    void anEmptyOutputHasNoField() {
        assertThatThrownBy(() -> answer("/left", 0, "\n")).hasMessage("its answer has no field /left");
    }
}
