package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.Output;
import io.quiesce.steps.SampleCommand.OutstandingWork;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleCommandTest {

    private static OutstandingWork left(String how, int code, String said) {
        return OutstandingWork.of(how, new Exited(code, Output.of(said), Output.EMPTY));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "text  | 12             | 12",
                "lines | 0              | 1",
                "lines | ~~             | 0",
                "/osds | {\"osds\": 3}    | 3",
                "/osds | {\"osds\": []}   | 0",
                "/osds | {\"osds\": [0]}  | 1",
                "/osds | {\"osds\": [[]]} | 1"
            })
    void isANumberOrTheSizeOfAList(String how, String said, long number) {
        assertThat(left(how, 0, said).number()).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "code, 0, true",
        "code, 1, true",
        "code, 124, true",
        "code, 127, false",
        "code, 137, false",
        "text, 1, false"
    })
    void anotherNodeIsAskedWhereACommandTellsNothing(String how, int code, boolean tells) {
        assertThat(SampleCommand.isSample(how, new Exited(code, Output.EMPTY, Output.EMPTY)))
                .isEqualTo(tells);
    }

    @Test
    void countsOneItemLeftUntilTheCommandExitsWithZero() {
        assertThat(left("code", 0, "").number()).isZero();
        assertThat(left("code", 3, "not yet")).isEqualTo(new OutstandingWork(1, List.of("exit code 3: not yet")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "text  | none",
                "text  | ~~",
                "/osds | {\"osds\": null}",
                "/osds | {\"osds\": [null]}",
                "/osds | {\"osds\": \"\"}",
                "/osds | {\"osds\": {}}",
                "/osds | {}"
            })
    void refusesAnUnreadableAnswerInsteadOfCountingZero(String how, String said) {
        assertThatThrownBy(() -> left(how, 0, said)).isInstanceOf(IllegalArgumentException.class);
    }
}
