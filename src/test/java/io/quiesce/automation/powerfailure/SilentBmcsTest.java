package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.SampleCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilentBmcsTest {

    private static final Finding SILENT =
            Finding.needsConsent("n1", SampleCode.TEXT, "No answer.").ofKind("controller");

    @Test
    void notesAreNoObstacle() {
        assertThat(SilentBmcs.onlyObstacles("lab", List.of(SILENT, Finding.informs("n2", SampleCode.TEXT, "A note."))))
                .containsExactly(new Target("lab", "n1"));
    }

    @Test
    void aPlanWithAnotherWarningIsLeftToPeople() {
        assertThat(SilentBmcs.onlyObstacles(
                        "lab", List.of(SILENT, Finding.needsConsent("n2", SampleCode.TEXT, "Full."))))
                .isEmpty();
    }
}
