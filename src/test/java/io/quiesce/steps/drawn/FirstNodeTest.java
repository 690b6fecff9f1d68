package io.quiesce.steps.drawn;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstNodeTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    /** Each answer is what a node prints after "node:". A node with the answer "?" gives no result. */
    @ParameterizedTest
    @CsvSource({
        "a: 9, b: 10, c: 10, b, true",
        "a: -1, b: 99999999999999999999, c: 1, b, true",
        "a: 9, b: running, ?, b, true",
        "c, c, c, c, true",
        "a: 9, '', c: 1, a, true",
        "a: 9, ?, c: 10, c, false",
        "a, b, a, '', false",
        "b, ?, b, '', false",
        "a: 9, b: unknown, c: 1, '', false",
        "'', '', '', '', false"
    })
    void onlyAllAnswersTogetherNameTheFirstNode(String a, String b, String c, String first, boolean isCertain) {
        List<CheckResult> results = List.of(result("a", a), result("b", b), result("c", c));

        FirstNode found = FirstNode.among(results, NODES);

        assertThat(found.name()).isEqualTo(first);
        assertThat(found.doubt().isEmpty()).isEqualTo(isCertain);
    }

    private static CheckResult result(String node, String answer) {
        if (answer.equals("?")) {
            return CheckResult.of("First", node, CheckStatus.UNKNOWN, "It did not answer.");
        }
        String[] parts = (answer + ": ").split(": ", -1);
        List<CheckResult.Item> named = answer.isEmpty() ? List.of() : List.of(new CheckResult.Item(parts[0], parts[1]));
        return new CheckResult("First", node, CheckStatus.OK, "Known.", List.of(), named, null, null, "");
    }
}
