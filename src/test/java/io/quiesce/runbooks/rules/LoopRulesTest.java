package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopRulesTest {

    private static List<Violation> violations(String body) {
        return Shipped.broken(Xml.withShipped(Xml.runbook(body)));
    }

    private static List<String> refused(String body) {
        List<Violation> violations = violations(body);
        assertThat(violations).extracting(Violation::rule).doesNotContain(Rule.UNREADABLE_FILE);
        return violations.stream()
                .filter(violation -> violation.rule() == Rule.LOOP_OVER_HOSTS)
                .map(Violation::element)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "hosts,    host, all,  true",
        "${hosts}, host, all,  true",
        "choice,   node, node, true",
        "choice,   node, all,  false",
        "choice,   disk, node, false"
    })
    void aLoopOverAnAnswerOrOverTheNodeIsRefused(String collection, String variable, String nodes, boolean isRefused) {
        String loop =
                "<multiInstanceLoopCharacteristics isSequential='true' camunda:collection='%s' camunda:elementVariable='%s'/>"
                        .formatted(collection, variable);
        String box = Xml.box(
                        "Box",
                        Xml.step("Work", "runCommand", "nodes", nodes, "command", "uptime")
                                + Xml.flows("Box_Start", "Work", "Box_End"))
                .replaceFirst("<startEvent", Matcher.quoteReplacement(loop) + "$0");

        assertThat(refused(Xml.step("List", "runCommand", "nodes", "all", "command", "list", "keepAs", "hosts")
                        + box
                        + Xml.flows("Lease", "List", "Box", "End")))
                .isEqualTo(isRefused ? List.of("Box") : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-release-host, ce-1,    all,  true",
        "stop-applications, ${host}, node, true",
        "stop-applications, ${node}, node, false",
        "stop-applications, db-1,    all,  false"
    })
    void anInMappingThatTheStepsWouldIgnoreIsRefused(String phase, String node, String nodes, boolean isRefused) {
        String call = Xml.call("Call", phase, Xml.in("node", node) + Xml.in("nodes", nodes));

        assertThat(refused(call + Xml.flows("Lease", "Call", "End")))
                .isEqualTo(isRefused ? List.of("Call") : List.of());
    }

    @Test
    void theRemedyIsOneCallAfterTheLock() {
        String call = Xml.call("Call", "roll-nodes", Xml.in("runbook", "hosts-reboot-host") + Xml.in("nodes", "all"));

        assertThat(violations(call + Xml.flows("Lease", "Call", "End"))).isEmpty();
    }
}
