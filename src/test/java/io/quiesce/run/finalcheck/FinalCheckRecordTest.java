package io.quiesce.run.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.run.step.RunPurpose;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalCheckRecordTest {

    /** An earlier run is its purpose, its nodes, and how its final check ended. The newest comes first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # nodes | earlier runs                                | undone
        ab      | SHUT_DOWN ab none, TAKE_OUT a clean         | SHUT_DOWN ab none
        a       | TAKE_OUT b clean, TAKE_OUT a clean          | TAKE_OUT a clean
        ab      | BRING_BACK ab clean, SHUT_DOWN ab none      |
        ab      | BRING_BACK ab loss, SHUT_DOWN ab none       | SHUT_DOWN ab none
        ab      | BRING_BACK a clean, SHUT_DOWN ab none       | SHUT_DOWN ab none
        ab      | BRING_BACK a clean, TAKE_OUT a clean        |
        a       | REBOOT a none                               | REBOOT a none
        a       | REBOOT a clean, REBOOT a none               |
        """)
    void undoesTheLatestRunWhoseNodesHaveNotComeBack(String nodes, String earlier, String undone) {
        List<FinalCheckRecord> runs =
                Stream.of(earlier.split(", ")).map(FinalCheckRecordTest::run).toList();

        assertThat(run("BRING_BACK " + nodes + " none").undoneAmong(runs).map(FinalCheckRecord::runId))
                .isEqualTo(Optional.ofNullable(undone));
    }

    private static FinalCheckRecord run(String text) {
        String[] words = text.split(" ", -1);
        FinalCheck.Verdict verdict = words[2].equals("loss") ? FinalCheck.Verdict.lost : FinalCheck.Verdict.same;
        FinalCheck result = new FinalCheck(
                "", text, Instant.EPOCH, List.of(new FinalCheck.Compared("host", "a", "a", "", "", verdict, "", "")));
        return new FinalCheckRecord(
                text,
                RunPurpose.valueOf(words[0]),
                List.of(words[1].split("")),
                Snapshot.EMPTY,
                List.of(),
                words[2].equals("none") ? null : result);
    }
}
