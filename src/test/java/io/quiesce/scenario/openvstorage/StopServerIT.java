package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server is stopped only if the live state of the hosts shows that the cluster keeps its quorum. */
@Tag(Part.LAB)
class StopServerIT extends ScenarioIT {

    private static final String STOP = "open-vstorage-stop-server";

    private static Map<String, Object> startValues(String node) {
        return Map.of("cluster", LabHosts.CLUSTER, "node", node, "reason", "a new fan", "vms", "stop");
    }

    private Run approvedRun(String node) {
        Run run = start(STOP, startValues(node));
        run.approve();
        return run;
    }

    private List<String> stoppedMachines() {
        return hosts.objectsOf("vm stopped");
    }

    @Test
    void stopsOneOfThreeMastersAndRefusesTheSecond() {
        Run first = approvedRun("ovs-m3");
        assertThat(first.end()).isEqualTo("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m3");
        assertThat(notes(first)).anySatisfy(note -> assertThat(note).contains("ovsdb 2 of 3"));

        Run second = start(STOP, startValues("ovs-m2"));

        assertThat(second.end()).isEqualTo("End_ServerWasKeptOnline");
        assertThat(second.variable("keptOnline")).contains("Without ovs-m2, 1 of 3 members", "at least 2");
        assertThat(hosts.off()).containsExactly("ovs-m3");
        assertThat(stoppedMachines()).as("nothing was touched").doesNotContain("mail01");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    node | ''     | 'node' is missing
                    node | ovs-m9 | no node 'ovs-m9'
                    vms  | kill   | expected stop or refuse
                    """)
    void aStartWithAWrongVariableIsRefusedWithASentence(String variable, String value, String sentence) {
        Desk.Answer answer = tryToStart("operator", STOP, Run.with(startValues("ovs-e1"), variable, value));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
        assertThat(leases()).isZero();
    }
}
