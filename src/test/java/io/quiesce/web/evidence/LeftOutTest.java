package io.quiesce.web.evidence;

import static io.quiesce.record.transcript.SampleDecisions.atFailure;
import static io.quiesce.record.transcript.SampleDecisions.atWait;
import static io.quiesce.record.transcript.SampleDecisions.confirmed;
import static io.quiesce.record.transcript.SampleDecisions.plain;
import static io.quiesce.record.transcript.SampleDecisions.unconfirmed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Question;
import io.quiesce.web.evidence.LeftOut.Treatment;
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
