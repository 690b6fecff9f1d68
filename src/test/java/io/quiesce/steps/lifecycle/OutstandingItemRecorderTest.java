package io.quiesce.steps.lifecycle;

import static io.quiesce.record.transcript.SampleDecisions.atFailure;
import static io.quiesce.record.transcript.SampleDecisions.atWait;
import static io.quiesce.record.transcript.SampleDecisions.confirmed;
import static io.quiesce.record.transcript.SampleDecisions.plain;
import static io.quiesce.record.transcript.SampleDecisions.unconfirmed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Question;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutstandingItemRecorderTest {

    private static int leftOut(Decision... decisions) {
        return OutstandingItemRecorder.stepsLeftOut(List.of(decisions));
    }

    @Test
    void countsAWaitThatWasCutShortWhateverWasDecidedInBetween() {
        Decision cutShort = confirmed(atWait("proceed", "sampleCommand"));
        Decision retry = atFailure("retry", "actByCommand", "db-1");

        assertThat(leftOut(retry, cutShort)).isOne();
        assertThat(leftOut(cutShort, retry)).isOne();
    }

    @Test
    void countsAWaitThatWasCutShortBeforeItsFirstSample() {
        assertThat(leftOut(confirmed(atWait("proceed", "")))).isOne();
        assertThat(leftOut(confirmed(plain(Question.CUSTOM, "proceed", "")))).isZero();
    }

    @Test
    void countsEachSkipOnceEvenIfItWasConfirmed() {
        assertThat(leftOut(confirmed(atFailure("skip", "runCommand")), confirmed(atFailure("skip", "sampleCommand"))))
                .isEqualTo(2);
    }

    @Test
    void countsNeitherWhatWasRefusedNorWhatAStackReports() {
        assertThat(leftOut(
                        unconfirmed(atWait("proceed", "sampleCommand")),
                        unconfirmed(atFailure("skip", "sampleCommand")),
                        confirmed(atWait("proceed", "sampleFlush")),
                        atFailure("skip", "beginFlush")))
                .isZero();
    }
}
