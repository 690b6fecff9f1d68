package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AskedQuestionTest {

    @Test
    void isKnownByItsFormWhateverTheIdOfItsTask() {
        assertThat(AskedQuestion.of("Task_Nod", "approve-leave", List.of("approve", "reject", "later")))
                .isEqualTo("Task_ApprovePlan");
    }

    @Test
    void isKnownByItsChoicesWhereTheFormIsAnEditorsOwn() {
        assertThat(AskedQuestion.of("Task_Nod", "our-approval", List.of("reject", "approve")))
                .isEqualTo("Task_ApprovePlan");
        assertThat(AskedQuestion.of("Task_Second", null, List.of("confirm", "refuse")))
                .isEqualTo("Task_ConfirmForce");
    }

    @Test
    void isKnownByTheIdThatItHadInTheFirstRelease() {
        assertThat(AskedQuestion.of("Task_ResolveFailure", "our-form", List.of("retry", "accept")))
                .isEqualTo("Task_ResolveFailure");
    }

    @Test
    void fallsBackToTheTaskIdForAnUnknownQuestion() {
        assertThat(AskedQuestion.of("Task_Weather", "weather", List.of("sun", "rain")))
                .isEqualTo("Task_Weather");
        assertThat(AskedQuestion.of("Task_AskForUsers", "ask-a-person", List.of("yes", "no")))
                .isEqualTo("Task_AskForUsers");
    }
}
