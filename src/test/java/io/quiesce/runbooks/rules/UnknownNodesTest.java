package io.quiesce.runbooks.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.builder.AbstractFlowNodeBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node names are checked only against the clusters that the runbook may be started for. */
class UnknownNodesTest {

    private static final Cluster OVS = cluster("ovs", OpenVStorage.STACK, "ovs-m1", OpenVStorage.MASTER);
    private static final Cluster VX = cluster("vx", Vxvm.STACK, "vx-1", Vxvm.MEMBER);

    @Test
    void aNodeOfAnotherStackIsUnknown() {
        assertThat(problems(runbook("open-vstorage-shutdown", "vx-1")))
                .containsExactly("The cluster 'ovs' has no node 'vx-1'; it has ovs-m1.");
        assertThat(problems(runbook("vxvm-rejoin", "vx-1"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vx-1", "node"})
    void aPhaseMayMeanTheNodesOfEachRunbookThatCallsIt(String nodes) {
        BpmnModelInstance phase = phase(nodes);

        assertThat(problems(calls("open-vstorage-shutdown"), phase)).hasSize(1);
        assertThat(problems(calls("open-vstorage-shutdown"), calls("vxvm-rejoin"), phase))
                .isEmpty();
        // another rule already reports the uncalled phase
        assertThat(problems(phase)).isEmpty();
    }

    @Test
    void aRunbookForAStackThatTheInventoryDoesNotHaveIsNotJudged() {
        assertThat(problems(List.of(OVS), runbook("vxvm-rejoin", "vx-1"))).isEmpty();
    }

    @Test
    void onlyARunbookForOneNodeHasANodeOfItsOwn() {
        String none = "This runbook acts on a whole cluster, so 'node' selects no node.";

        assertThat(problems(runbook("open-vstorage-shutdown", "node"))).containsExactly(none);
        assertThat(problems(runbook("open-vstorage-shutdown-rack-9", "node"))).containsExactly(none);
        assertThat(problems(runbook("vxvm-rejoin", "node"))).isEmpty();
        assertThat(problems(runbook("vxvm-rejoin-slowly", "node"))).isEmpty();
    }

    private static List<String> problems(BpmnModelInstance... diagrams) {
        return problems(List.of(OVS, VX), diagrams);
    }

    private static List<String> problems(List<Cluster> clusters, BpmnModelInstance... diagrams) {
        RunbookRules rules = new RunbookRules(
                StepCatalogue.scan("io.quiesce.**.steps"),
                new Inventory(clusters),
                () -> Map.of(
                        "open-vstorage-shutdown", new RunbookStartVariables(Set.of("cluster", "reason"), Set.of()),
                        "vxvm-rejoin", new RunbookStartVariables(Set.of("cluster", "reason", "node"), Set.of())));
        Map<String, String> resources = new TreeMap<>();
        for (BpmnModelInstance diagram : diagrams) {
            resources.put(resources.size() + ".bpmn", Bpmn.convertToString(diagram));
        }
        return rules.violations(Shipped.submission(resources)).stream()
                .filter(violation -> violation.rule() == Rule.UNKNOWN_NODES)
                .map(Violation::problem)
                .toList();
    }

    private static BpmnModelInstance runbook(String id, String nodes) {
        return looks(leaseFirst(id), nodes);
    }

    private static BpmnModelInstance looks(AbstractFlowNodeBuilder<?, ?> after, String nodes) {
        return after.serviceTask("Look")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${runCommand}")
                .camundaInputParameter("nodes", nodes)
                .camundaInputParameter("command", "uptime")
                .endEvent()
                .done();
    }

    private static BpmnModelInstance calls(String id) {
        return leaseFirst(id)
                .callActivity("Call")
                .calledElement("look")
                .camundaCalledElementBinding("deployment")
                .endEvent()
                .done();
    }

    private static Cluster cluster(String name, Stack stack, String node, Role role) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Cluster(name, stack, List.of(new Node(node, "127.0.0.1", 22, Set.of(role), ssh)), List.of());
    }

    private static BpmnModelInstance phase(String nodes) {
        var process = Bpmn.createExecutableProcess("look").camundaStartableInTasklist(false);
        return looks(process.startEvent(), nodes);
    }

    private static AbstractFlowNodeBuilder<?, ?> leaseFirst(String id) {
        return Bpmn.createExecutableProcess(id)
                .startEvent()
                .serviceTask("Lease")
                .camundaDelegateExpression("${takeLease}");
    }
}
