package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.flows;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The work of a check is counted where a small deployment can cause much of it. */
class CheckingWorkTest {

    @Test
    void manyLongCommandLinesAreRefused() {
        assertThat(broken(commands(150, "echo a b; ".repeat(380)))).containsExactly(Rule.LIMIT_EXCEEDED);
    }

    @Test
    void aLineCountsAgainForEachInnerShell() {
        String words = "echo" + " a".repeat(1_800);

        assertThat(broken(commands(10, words))).isEmpty();
        assertThat(broken(commands(10, "eval ".repeat(30) + words))).containsExactly(Rule.LIMIT_EXCEEDED);
    }

    @Test
    void variablesThatAreLiveAtManyElementsCount() {
        assertThat(broken(LargeDeployments.gateways(1_000, false))).containsExactly(Rule.LIMIT_EXCEEDED);
    }

    @Test
    void forksInARowDoNotMultiply() {
        String forks = Xml.repeat(
                60,
                i -> "<parallelGateway id='G%1$d'/><intermediateThrowEvent id='T%1$d'/><parallelGateway id='J%1$d'/>"
                                .formatted(i)
                        + flows(i == 0 ? "Lease" : "J" + (i - 1), "G" + i, "T" + i, "J" + i)
                        + flows("G" + i, "J" + i));

        assertThat(broken(Xml.runbook(forks + flows("J59", "End")))).isEmpty();
    }

    private static Map<String, String> commands(int count, String line) {
        return Xml.runbook(Xml.CATCH_ALL
                + Xml.row(count, i -> Xml.step("T" + i, "runCommand", "nodes", "all", "command", line, "acts", "no")));
    }

    private static List<Rule> broken(Map<String, String> files) {
        return Shipped.broken(files).stream().map(Violation::rule).toList();
    }
}
