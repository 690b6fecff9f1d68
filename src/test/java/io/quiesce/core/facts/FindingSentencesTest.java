package io.quiesce.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The only test that knows the wording of findings. To approve a change, regenerate the file and read its diff.
 *
 * <p>Ids and the names of values are stable. A sentence may change, at a price: consent to a finding without a kind
 * covers its text, so a run whose plan was approved before the upgrade asks again when it renews that plan.
 */
class FindingSentencesTest {

    private static final Path APPROVED = Path.of("src/test/resources/approved/findings.txt");

    private static final List<FindingCode> CODES = FindingCodes.ALL;

    private static String line(FindingCode code) {
        FindingTemplate template = code.template();
        return "%s(%s): %s".formatted(code.id(), String.join(", ", template.names()), template.sentence());
    }

    @Test
    void codesAndSentencesAreTheApprovedOnes() throws IOException {
        List<String> lines = CODES.stream().map(FindingSentencesTest::line).toList();

        Generated.assertCurrent(APPROVED, String.join("\n", lines) + "\n");
    }

    @Test
    void noTwoCodesShareAnId() {
        assertThat(CODES).isNotEmpty().extracting(FindingCode::id).doesNotHaveDuplicates();
    }

    /** An approval covers all that a finding names, so no sentence may drop a value. */
    @Test
    void everySentenceUsesAllItsValues() {
        assertThat(CODES)
                .isNotEmpty()
                .allSatisfy(code -> assertThat(code.template().names())
                        .allSatisfy(
                                name -> assertThat(code.template().sentence()).containsPattern("\\{" + name + "\\b")));
    }
}
