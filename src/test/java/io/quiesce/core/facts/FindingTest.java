package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingTest {

    @ParameterizedTest
    @CsvSource({
        "BLOCKS, true, true",
        "NEEDS_CONSENT, false, true",
        "NEEDS_CONSENT, true, false",
        "INFORMS, false, false"
    })
    void onlyAMarkedWarningBecomesANoteOnBattery(FindingSeverity severity, boolean marked, boolean counts) {
        Finding finding = new Finding(severity, "n1", "A disk is full.", null, null, Map.of(), marked, false);

        assertThat(finding.countsOnBattery()).isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"'', A disk is full.", "n1, ''"})
    void needsASubjectAndAText(String subject, String text) {
        assertThatThrownBy(() -> Finding.blocks(subject, SampleCode.TEXT, text))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
