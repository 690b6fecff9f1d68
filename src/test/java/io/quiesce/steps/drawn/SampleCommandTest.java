package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleCommandTest {

    private static OutstandingWork left(String how, int code, String said) {
        return OutstandingWork.of(how, "look", new Exited(code, Output.of(said), Output.EMPTY))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "text  | 12             | 12",
                "text  | 0.00           | 0",
                "text  | 0.2            | 1",
                "text  | []             | 0",
                "text  | { }            | 0",
                "lines | []             | 0",
                "/lag  | {\"lag\": 0.0}   | 0",
                "/lag  | {\"lag\": \"0\"} | 0",
                "/lag  | {\"lag\": 1e-9}  | 1",
                "/jobs | {\"jobs\": {}}   | 0",
                "/jobs | {\"jobs\": {\"a\": 0, \"b\": {}}} | 2",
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
        assertThat(OutstandingWork.of(how, "look", new Exited(code, Output.EMPTY, Output.EMPTY))
                        .isPresent())
                .isEqualTo(tells);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '~',
            value = {
                "text  # grep -c ESTAB conns.txt            # 1 # 0   # ~~        # true",
                "text  # grep -c ESTAB a b                  # 1 # a:0 # ~~        # true",
                "text  # /opt/count-jobs                    # 1 # 0   # ~~        # true",
                "lines # pgrep -x rsync                     # 1 # ~~  # ~~        # true",
                "lines # ss -t | sudo timeout 5 grep ESTAB  # 1 # ~~  # ~~        # true",
                "lines # lsof -t /mnt                       # 1 # ~~  # ~~        # true",
                "lines # lsof -t /mnt /srv                  # 1 # 120 # ~~        # false",
                "text  # grep -c ESTAB missing              # 2 # ~~  # ~~        # false",
                "text  # cat missing | grep -c ESTAB        # 1 # 0   # no file   # false",
                "lines # ceph osd ls                        # 1 # ~~  # timed out # false",
                "lines # /opt/list-jobs                     # 1 # ~~  # ~~        # false",
                "lines # test -d /mnt/a && pgrep rsync      # 1 # ~~  # ~~        # false",
                "lines # a=$(timeout 9 ceph -s) || [ $? = 6 ] && echo $a | grep x # 1 # ~~ # ~~ # false"
            })
    void exitCodeOneMeansNoneOnlyWhereItCannotBeAFailure(
            String how, String line, int code, String out, String err, boolean isNone) {
        assertThat(OutstandingWork.of(how, line, new Exited(code, Output.of(out), Output.of(err))))
                .isEqualTo(isNone ? Optional.of(new OutstandingWork(0, List.of())) : Optional.empty());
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
                "text  | -1",
                "text  | 1e999999",
                "text  | [] []",
                "text  | {\"a\": [",
                "/osds | {}"
            })
    void refusesAnUnreadableAnswerInsteadOfCountingZero(String how, String said) {
        assertThatThrownBy(() -> left(how, 0, said)).isInstanceOf(IllegalArgumentException.class);
    }
}
