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
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptRulesTest {

    private static List<Violation> violations(String mappings) {
        Map<String, String> files = new TreeMap<>(Xml.withShipped(Xml.runbook(
                call("Call", "run-command", in("nodes", "all") + mappings) + flows("Lease", "Call", "End"))));
        files.put("stop.sh", "true");
        return Shipped.broken(files);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"scripts/db/stop.sh -- {{reason}} | sort", "cd /opt/app; scripts/start.sh", "./scripts/stop.sh"})
    void acceptsADeployedScriptAndFilesOnTheNode(String line) {
        assertThat(violations(in("command", line) + in("before", "") + "<camunda:out source='keptAnswer' target=''/>"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    command | scripts/db/start.sh                 | UNUSABLE_SCRIPT | is not in the deployment
                    after   | scripts/db/start.sh                 | UNUSABLE_SCRIPT | is not in the deployment
                    command | sudo -u db scripts/db/stop.sh       | UNUSABLE_SCRIPT | is not the first word
                    command | scripts/stop.sh; scripts/stop.sh    | UNUSABLE_SCRIPT | is not the first word
                    after   | scripts/web/stop.sh                 | UNUSABLE_SCRIPT | came without its folder
                    command | scripts/db/stop.sh $({{reason}})    | REFUSED_VALUE   | be run as a program
                    command | scripts/db/stop.sh sh -c {{reason}} | REFUSED_VALUE   | be run as code
                    """)
    void refusesAtTheCall(String input, String line, Rule rule, String problem) {
        String mappings = in(input, line) + (input.equals("command") ? "" : in("command", "scripts/db/stop.sh"));

        assertThat(violations(mappings)).singleElement().satisfies(violation -> {
            assertThat(violation.place()).containsExactly(Xml.FILE, "Call");
            assertThat(violation.rule()).isEqualTo(rule);
            assertThat(violation.problem()).contains(problem);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"5m", "PT5M", "300 seconds", "0", "86401", "60\n# timeout: 300"})
    void refusesATimeoutThatWouldHaveNoEffect(String value) {
        assertThat(withScript("# timeout: " + value)).singleElement().satisfies(violation -> {
            assertThat(violation.rule()).isEqualTo(Rule.SCRIPT_TIMEOUT);
            assertThat(violation.problem()).contains(value.lines().findFirst().orElseThrow(), "seconds");
        });
        assertThat(withScript("# timeout: 86400")).isEmpty();
        assertThat(withScript("# timeout: the caller has one")).isEmpty();
    }

    private static List<Violation> withScript(String comment) {
        Map<String, String> files = new TreeMap<>(Xml.withShipped(
                Xml.runbook(call("Call", "run-command", in("nodes", "all") + in("command", "scripts/db/stop.sh"))
                        + flows("Lease", "Call", "End"))));
        files.put("stop.sh", comment + "\ntrue\n");
        return Shipped.broken(files);
    }

    @ParameterizedTest
    @CsvSource({
        "no, systemctl stop db, name, changes something",
        "yes, true, cluster, a reserved name",
        "yes, sh -c {{name}}, name, be run as code"
    })
    void theCallIsCheckedLikeTheTaskThatItReplaces(String acts, String line, String keepAs, String problem) {
        String out = "<camunda:out source='keptAnswer' target='%s'/>".formatted(keepAs);

        assertThat(violations(in("acts", acts) + in("command", line) + out))
                .extracting(Violation::problem)
                .singleElement()
                .asString()
                .contains(problem);
    }
}
