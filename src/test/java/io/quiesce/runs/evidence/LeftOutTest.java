package io.quiesce.runs.evidence;

import static io.quiesce.transcript.decisions.SampleDecisions.atFailure;
import static io.quiesce.transcript.decisions.SampleDecisions.atWait;
import static io.quiesce.transcript.decisions.SampleDecisions.confirmed;
import static io.quiesce.transcript.decisions.SampleDecisions.plain;
import static io.quiesce.transcript.decisions.SampleDecisions.unconfirmed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runs.evidence.LeftOut.Treatment;
import io.quiesce.transcript.decisions.Question;
import org.junit.jupiter.api.Test;

class LeftOutTest {

    @Test
    void tellsWorkThatWasLeftOutFromForceAndFromAcceptedProblems() {
        assertThat(Treatment.of(confirmed(atWait("proceed", "sampleFlush")))).contains(Treatment.leftOut);
        assertThat(Treatment.of(atFailure("skip", "beginFlush"))).contains(Treatment.leftOut);
        assertThat(Treatment.of(confirmed(atWait("destroy", "sampleVirtualMachines"))))
                .contains(Treatment.forced);
        assertThat(Treatment.of(plain(Question.REVIEW_DIFFERENCES, "accept", "")))
                .contains(Treatment.accepted);
    }

    @Test
    void aForcefulChoiceCountsOnlyOnceItIsConfirmed() {
        assertThat(Treatment.of(unconfirmed(atFailure("skip", "sampleCommand"))))
                .isEmpty();
        assertThat(Treatment.of(confirmed(atFailure("skip", "sampleCommand")))).contains(Treatment.leftOut);
        assertThat(Treatment.of(unconfirmed(atWait("proceed", "sampleFlush")))).isEmpty();
    }

    @Test
    void anAnswerToAnEditorsOwnQuestionAcceptsNoProblem() {
        assertThat(Treatment.of(plain(Question.CUSTOM, "accept", ""))).isEmpty();
    }
}
