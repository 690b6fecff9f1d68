package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.decisions.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndeclaredQuestionTest {

    private static final Pattern USER_TASK = Pattern.compile("(?s)<bpmn:userTask .*?</bpmn:userTask>");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    # task | form | choices | released diagram | step in the diagram | question
                    Task_ResolveFailure | review-differences | retry accept | true | none | RESOLVE_FAILURE
                    Task_Nod | approve-leave | approve reject later | false | none | APPROVE_PLAN
                    Task_Nod | own | reject approve | false | none | APPROVE_PLAN
                    Task_Second | own | confirm refuse later | false | none | CONFIRM_FORCE
                    Task_DecideLongFlush | own | wait proceed | true | none | LONG_WAIT
                    Task_Ask | decide-long-wait | wait proceed | true | none | LONG_WAIT
                    Task_Ask | own | retry abandon | true | none | RESOLVE_FAILURE
                    Task_Ask | own | retry accept | true | compareWithBefore | REVIEW_DIFFERENCES
                    Task_Ask | own | retry accept | true | none | CUSTOM
                    Task_Ask | own | retry accept | false | compareWithBefore | CUSTOM
                    Task_Ask | own | retry accept abandon | true | none | CUSTOM
                    Task_Ask | ask-a-person | yes no | true | none | CUSTOM
                    """)
    void guessesByIdThenByFormAndOnlyInAReleasedDiagramByChoices(
            String task, String form, String choices, boolean released, String step, Question question) {
        assertThat(new UndeclaredQuestion(task, form, Set.of(choices.split(" "))).guess(released, step::equals))
                .isEqualTo(question);
    }

    @Test
    void noShippedTaskNeedsAGuess() throws IOException {
        StringBuilder diagrams = new StringBuilder();
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            for (Path file :
                    files.filter(any -> any.toString().endsWith(".bpmn")).toList()) {
                diagrams.append(Files.readString(file));
            }
        }
        List<String> tasks =
                USER_TASK.matcher(diagrams).results().map(MatchResult::group).toList();

        assertThat(tasks).isNotEmpty().allMatch(task -> task.contains("name=\"" + Question.PROPERTY + "\""));
    }
}
