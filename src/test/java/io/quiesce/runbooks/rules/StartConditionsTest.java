package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.StartConditions;
import io.quiesce.support.Stacks;
import java.nio.file.Path;
import java.util.Map;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.junit.jupiter.api.Test;

class StartConditionsTest {

    private static final StepCatalogue STEPS = StepCatalogue.scan("io.quiesce.**.steps");
    private static final String SHUTDOWN = "open-vstorage-shutdown";

    private static final Cluster CLUSTER = InventoryFile.read(
                    Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN)
            .cluster("test-ovs")
            .orElseThrow();

    @Test
    void nameWhatTheStartFormHandsOver() {
        assertThat(conditions(Shipped.runbook(SHUTDOWN)).fields())
                .containsExactlyInAnyOrder(
                        "cluster", "reason", "drainLimit", "powerOffBackend", "leaveOut", "planOnly", "notBefore");
    }

    @Test
    void refuseAClusterWithoutTheNodeOfAStepInAPhase() {
        assertThat(withCommandFor("ovs-m9").refusal(CLUSTER))
                .hasValueSatisfying(why -> assertThat(why)
                        .startsWith(
                                "The step 'Task_DeleteSnapshots' in the diagram of 'flush-volumes' is for other nodes."
                                        + " The cluster 'test-ovs' has no node 'ovs-m9'"));
    }

    @Test
    void takeAClusterThatHasTheNode() {
        String node = CLUSTER.nodes().get(0).name();

        assertThat(withCommandFor(node).refusal(CLUSTER)).isEmpty();
    }

    @Test
    void takeAnyClusterForARole() {
        assertThat(withCommandFor("all").refusal(CLUSTER)).isEmpty();
        assertThat(withCommandFor("extra").refusal(CLUSTER)).isEmpty();
    }

    private static StartConditions withCommandFor(String nodes) {
        return conditions(Shipped.redrawn(Shipped.runbook(SHUTDOWN), "processes/flush-volumes.bpmn", diagram -> {
            ServiceTask task = diagram.getModelElementById("Task_DeleteSnapshots");
            task.setCamundaDelegateExpression("${runCommand}");
            task.builder().camundaInputParameter("nodes", nodes).camundaInputParameter("command", "uptime");
        }));
    }

    private static StartConditions conditions(Map<String, String> resources) {
        return StartConditions.of(SHUTDOWN, Shipped.submission(resources).files(), STEPS);
    }
}
