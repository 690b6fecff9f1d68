package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.call;
import static io.quiesce.runbooks.folder.Xml.flows;
import static io.quiesce.runbooks.folder.Xml.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inputs that a call gives to a step are checked as those of a task are. */
class CallInputsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    run-command | all       | echo '{{reason}}'      | REFUSED_VALUE | is inside
                    wait-until  | all       | echo '{{reason}}'      | REFUSED_VALUE | is inside
                    run-command | all       | echo ${name}           | REFUSED_VALUE | write $NAME for a variable of the shell
                    wait-until  | all       | echo ${name:-none}     | REFUSED_VALUE | write $NAME for a variable of the shell
                    run-command | all       | sh -c {{ticket}}       | REFUSED_VALUE | {{ticket}}
                    wait-until  | all       | systemctl stop ledger  | REFUSED_VALUE | must only read
                    run-command | ${reason} | uptime                 | REFUSED_VALUE | 'nodes' is not
                    wait-until  | ${reason} | uptime                 | REFUSED_VALUE | must be a fixed text
                    run-command | node      | uptime                 | UNKNOWN_NODES | on a whole cluster
                    wait-until  | node      | uptime                 | UNKNOWN_NODES | on a whole cluster
                    """)
    void aFaultIsRefusedAtTheCall(String phase, String nodes, String command, Rule rule, String problem) {
        assertThat(violations(phase, in("nodes", nodes) + in("command", command), ""))
                .singleElement()
                .satisfies(violation -> {
                    assertThat(violation.element()).isEqualTo("Call");
                    assertThat(violation.rule()).isEqualTo(rule);
                    assertThat(violation.problem()).contains(problem);
                });
    }

    @Test
    void aVariableCannotStandForAnInput() {
        String mappings =
                in("nodes", "all") + in("command", "uptime") + "<camunda:in source='reason' target='within'/>";

        assertThat(violations("run-command", mappings, ""))
                .extracting(Violation::problem)
                .containsExactly(
                        "'within' is '${reason}', but in a call it must be a fixed text, not a variable or an expression.");
    }

    @Test
    void theNodeIsKnownIfTheStartFormAsksForIt() {
        String mappings = in("nodes", "node") + in("command", "logger -- {{ticket}} $HOME");

        assertThat(violations("run-command", mappings, ", {'type': 'select', 'key': 'node'}"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"shut-down-hosts", "stop-applications"})
    void anUnknownNodeIsRefusedAtTheCall(String phase) {
        Map<String, String> files = Xml.withShipped(
                Xml.runbook(call("Call", phase, in("nodes", "nowhere")) + flows("Lease", "Call", "End")));
        files.computeIfPresent(Xml.FILE, (name, text) -> text.replace(Xml.RUNBOOK, "open-vstorage-shutdown-test"));

        assertThat(Shipped.broken(files))
                .filteredOn(violation -> violation.rule() == Rule.UNKNOWN_NODES)
                .extracting(Violation::element)
                .containsExactly("Call");
    }

    private static List<Violation> violations(String phase, String mappings, String moreFields) {
        String limit = phase.equals("wait-until") ? in("drainLimit", "PT5M") + in("ask", "every") : "";
        Map<String, String> files = Xml.runbook(call("Call", phase, mappings + limit) + flows("Lease", "Call", "End"));
        files.put("start.form", Xml.startForm(", {'type': 'select', 'key': 'ticket'}" + moreFields));
        return Shipped.broken(Xml.withShipped(files));
    }
}
