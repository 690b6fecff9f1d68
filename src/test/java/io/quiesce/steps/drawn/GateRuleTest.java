package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GateRuleTest {

    @ParameterizedTest
    @CsvSource({
        "runCheck, skip, true",
        "checkByCommand, skip, true",
        "runCheck, ignore, true",
        "runCheck, retry, false",
        "runCheck, abandon, false",
        "runCommand, skip, false"
    })
    void onePersonCannotGoOnPastAFailedCheck(String step, String choice, boolean isRefused) {
        Throwable refusal =
                catchThrowable(() -> new GateRule().decidedAlone("run", choice, new DecisionScope(step, Set.of())));

        assertThat(refusal instanceof RequestRefused).isEqualTo(isRefused);
    }
}
