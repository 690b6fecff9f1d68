package io.quiesce.steps.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.SampleCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StopObstaclesTest {

    @Test
    void onlyWhatIsTransientOrUnknownMayPass() {
        Finding unknown = Finding.blocks("ceph", CheckCode.UNKNOWN, "may-stop", "No manager.", List.of(), "");
        Finding critical = Finding.blocks("ceph", CheckCode.CRITICAL, "may-stop", "No quorum.", List.of(), "");

        assertThat(new StopObstacles(List.of(unknown)).mayPass()).isTrue();
        assertThat(new StopObstacles(List.of(unknown, critical)).mayPass()).isFalse();
        assertThat(new StopObstacles(List.of(critical), Map.of(), true).mayPass())
                .isTrue();
    }

    private static final Finding WARNING = Finding.needsConsent("n1", SampleCode.TEXT, "A disk is full.");

    private static List<Finding> left(Finding now, Finding... accepted) {
        return new StopObstacles(List.of(now)).notCoveredBy(List.of(accepted)).findings();
    }

    private static Finding warning(String text, String code, Map<String, List<String>> values) {
        return new Finding(FindingSeverity.NEEDS_CONSENT, "n1", text, null, code, values, false, false);
    }

    @Test
    void nothingExcusesABlockAndANoteNeedsNoExcuse() {
        Finding block = Finding.blocks("n1", SampleCode.TEXT, "No quorum.");

        assertThat(left(block, block)).containsExactly(block);
        assertThat(left(Finding.informs("n1", SampleCode.TEXT, "All is well."))).isEmpty();
    }

    @Test
    void consentCoversTheSameWarningInAnyWords() {
        assertThat(left(WARNING, warning("Older words.", WARNING.code(), WARNING.values())))
                .isEmpty();
    }

    @Test
    void consentCoversNoOtherSubjectValueCodeOrSeverity() {
        assertThat(left(
                        WARNING,
                        Finding.needsConsent("n2", SampleCode.TEXT, WARNING.text()),
                        Finding.needsConsent("n1", SampleCode.TEXT, "A disk is slow."),
                        warning(WARNING.text(), "other.code", WARNING.values()),
                        Finding.informs("n1", SampleCode.TEXT, WARNING.text())))
                .containsExactly(WARNING);
    }

    @Test
    void aWarningOfAnEarlierReleaseIsComparedByItsSentence() {
        Finding released = warning(WARNING.text(), null, null);

        assertThat(left(WARNING, released)).isEmpty();
        assertThat(left(released, WARNING)).isEmpty();
        assertThat(left(WARNING, warning("A disk is slow.", null, null))).containsExactly(WARNING);
    }
}
