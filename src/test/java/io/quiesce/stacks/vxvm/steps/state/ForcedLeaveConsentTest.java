package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.record.transcript.SampleDecisions.atFailure;
import static io.quiesce.record.transcript.SampleDecisions.atWait;
import static io.quiesce.record.transcript.SampleDecisions.confirmed;
import static io.quiesce.record.transcript.SampleDecisions.plain;
import static io.quiesce.record.transcript.SampleDecisions.unconfirmed;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Question;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ForcedLeaveConsentTest {

    private static final DrainRow ORACLE = holder("pid 42 (oracle)", "dg/data");

    private static DrainRow holder(String name, String volume) {
        return DrainRow.ofUser(name, "vx-3", volume, "process", "program");
    }

    private static Decision force(List<DrainRow> holders) {
        return atWait(
                "offline-anyway",
                "sampleOpenVolumes",
                holders.stream().map(DrainRow::key).toArray(String[]::new));
    }

    @Test
    void coversTheListedHoldersOnTheListedVolumesOnly() {
        ForcedLeaveConsent agreed = ForcedLeaveConsent.of(List.of(confirmed(force(List.of(ORACLE)))), false);
        DrainRow otherVolume = holder("pid 42 (oracle)", "dg/logs");
        DrainRow otherProgram = holder("pid 7 (tar)", "dg/data");

        assertThat(agreed.confirmedBy()).contains("arno");
        assertThat(agreed.uncovered(List.of(ORACLE, otherVolume, otherProgram)))
                .containsExactly(otherVolume, otherProgram);
    }

    @Test
    void aNewHolderDoesNotTakeThePlaceOfOneThatHasGoneFromALongList() {
        List<DrainRow> many = IntStream.range(0, 150)
                .mapToObj(pid -> holder("pid " + pid, "dg/data"))
                .toList();

        ForcedLeaveConsent agreed = ForcedLeaveConsent.of(List.of(confirmed(force(many))), false);

        assertThat(agreed.uncovered(List.of(many.get(149), ORACLE))).containsExactly(ORACLE);
    }

    @Test
    void noOtherConfirmationForcesTheLeave() {
        ForcedLeaveConsent agreed = ForcedLeaveConsent.of(
                List.of(confirmed(plain(Question.APPROVE_PLAN, "approve", "")), unconfirmed(force(List.of(ORACLE)))),
                false);

        assertThat(agreed.isForced()).isFalse();
        assertThat(agreed.uncovered(List.of(ORACLE))).containsExactly(ORACLE);
    }

    @Test
    void onlyARetryOfTheClosingEndsTheConsent() {
        Decision forced = confirmed(force(List.of(ORACLE)));

        assertThat(ForcedLeaveConsent.of(List.of(forced, atFailure("retry", "unmountFileSystems")), false)
                        .isForced())
                .isFalse();
        assertThat(ForcedLeaveConsent.of(
                                List.of(
                                        forced,
                                        atFailure("retry", "leaveCluster"),
                                        atFailure("skip", "unmountFileSystems")),
                                false)
                        .isForced())
                .isTrue();
    }

    @Test
    void aRetryOfTheDrainOfAGroupEndsTheConsent() {
        assertThat(ForcedLeaveConsent.of(
                                List.of(confirmed(force(List.of(ORACLE))), atFailure("retry", "sampleMountHolders")),
                                false)
                        .isForced())
                .isFalse();
    }

    @Test
    void inAShutdownTheSameProcessOnAnotherNodeIsNotCovered() {
        ForcedLeaveConsent agreed =
                ForcedLeaveConsent.of(List.of(confirmed(force(HeldVolumes.shown(true, List.of(ORACLE))))), true);
        DrainRow twin = DrainRow.ofUser("pid 42 (oracle)", "vx-4", "dg/data", "process", "program");

        assertThat(agreed.uncovered(List.of(ORACLE, twin))).containsExactly(twin);
    }
}
