package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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

    @Test
    void aLongTextKeepsItsFirstAndLastWords() {
        String fits = "word ".repeat(200);

        assertThat(Finding.abridged(fits)).isEqualTo(fits);
        assertThat(Finding.abridged(fits + "end"))
                .isEqualTo("word ".repeat(100) + "[… 254 characters left out; the run's plan page has them]"
                        + " word".repeat(49) + " end");
        assertThat(Finding.abridged("x".repeat(1001)))
                .startsWith("[… 751 characters")
                .endsWith("]" + "x".repeat(250));
    }

    @Test
    void theMostSevereComeFirstAndAreNamedWithTheirSubjects() {
        List<Finding> sorted = Stream.of(
                        Finding.informs("n1", SampleCode.TEXT, "A."),
                        Finding.blocks("n2", SampleCode.TEXT, "A."),
                        Finding.blocks("n1", SampleCode.TEXT, "C."),
                        Finding.blocks("n1", SampleCode.TEXT, "B."))
                .sorted()
                .toList();

        assertThat(Finding.sentences(sorted, 3)).isEqualTo("n1: B. n1: C. n2: A.");
    }

    @Test
    void anotherSubjectChangesNothingElse() {
        assertThat(Finding.blocks("n1", SampleCode.TEXT, "A disk is full.").withSubject("n2"))
                .isEqualTo(Finding.blocks("n2", SampleCode.TEXT, "A disk is full."));
    }
}
