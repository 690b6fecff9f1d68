package io.quiesce.scenario.hosts;

import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_REBOOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.Target;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.support.LeaveOutCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The host check and the guard before each change, in each stack. */
@Tag("matrix")
class HostCheckIT extends ScenarioIT {

    private static final String RESOLVE = "Task_ResolveFailure";
    private static final String SHUT_DOWN_AFTER_LEAVE =
            """
            <bpmn:callActivity id="Call_Hosts" name="Shut down host" camunda:asyncBefore="true"
                calledElement="shut-down-hosts" camunda:calledElementBinding="deployment">
              <bpmn:extensionElements>
                <camunda:in businessKey="#{execution.processBusinessKey}" />
                <camunda:in sourceExpression="node" target="nodes" />
                <camunda:out source="outcome" target="hostsOutcome" />
              </bpmn:extensionElements>
            </bpmn:callActivity>
            <bpmn:boundaryEvent id="Boundary_HostsAbandoned" name="Abandoned" attachedToRef="Call_Hosts">
              <bpmn:escalationEventDefinition escalationRef="Escalation_Abandoned" />
            </bpmn:boundaryEvent>
            <bpmn:sequenceFlow id="Flow_Off" sourceRef="Call_Hosts" targetRef="End_NodeHasLeftCleanly" />
            <bpmn:sequenceFlow id="Flow_StaysOn" sourceRef="Boundary_HostsAbandoned" targetRef="End_LeaveWasAbandoned" />
            """;

    @Autowired
    RepositoryService repository;

    private LabHosts fresh(String cluster) {
        LabHosts lab = new LabHosts(port, cluster);
        lab.reset();
        return lab;
    }

    private void powerCycle(LabHosts lab, String cluster, List<String> nodes) {
        nodes.forEach(node -> lab.power(node, "off"));
        nodes.forEach(node -> lab.power(node, "on"));
        await().atMost(Duration.ofMinutes(1)).until(() -> nodes.stream()
                .allMatch(node -> wire.run(
                                new Target(cluster, node),
                                Command.read("up-" + UUID.randomUUID(), "true", Duration.ofSeconds(30)))
                        instanceof Exited));
    }

    @Test
    void aShutdownAsksWhenTheNodesHaveRebootedDuringTheFlush() {
        hosts.fault("ovs-e1", "frozen-flush", Map.of());
        Run run = start(Run.with(SHUTDOWN, "drainLimit", "PT30M"));
        run.approve();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> !hosts.effects("snapshot made").isEmpty());

        powerCycle(hosts, cluster(), hosts.nodes());

        // a sample that met the nodes while they were off fails first, and is retried
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            if (run.shown(RESOLVE, "failure").asText().contains("Check for reboots")) {
                return true;
            }
            run.answer("operator", RESOLVE, Map.of("decision", "retry"));
            return false;
        });
        assertThat(run.answer("operator", RESOLVE, Map.of("decision", "skip", "comment", "no time"))
                        .message())
                .contains("A reboot cannot be skipped");
        run.decide("operator", RESOLVE, "abandon");
        run.end();
        assertThat(hosts.effects("shutdown requested")).isEmpty();
        // a volume may not be back yet after the reboot; the run must then name its snapshot
        String notes = String.join("\n", notes(run));
        for (String left : hosts.snapshotsLeft()) {
            assertThat(notes).contains(left.substring(left.indexOf('/') + 1));
        }
    }

    @Test
    void plainHostsGoOffOnceAPersonAcceptsTheRebootAndTheNextPlanSaysWhichIsOff() {
        LabHosts lab = fresh("hosts-lab");
        Map<String, Object> start = Map.of("cluster", "hosts-lab", "reason", "new disks");
        Run run = start("hosts-shutdown", Run.with(start, "leaveOut", "db-1"));
        ShownFindings.of(run).assertHas(LeaveOutCode.NODE_UP);
        powerCycle(lab, "hosts-lab", List.of("db-2"));

        run.approve();
        run.resolveFailure(UNEXPECTED_REBOOT, "db-2", "retry");

        assertThat(run.end()).isEqualTo("End_HostsAreOff");
        assertThat(lab.off()).containsExactly("db-2");
        Run next = start("hosts-shutdown", Run.with(start, "leaveOut", "db-2"));
        ShownFindings.of(next).assertHas(LeaveOutCode.NODE_OFF).assertLacks(LeaveOutCode.NODE_UP);
        next.decide("operator", "Task_ApprovePlan", "reject");
        next.end();
    }

    @Test
    void aVxvmNodeIsShutDownAfterItsLeave() throws IOException {
        LabHosts lab = fresh("vx-lab-bare");
        String id = "vxvm-clean-leave-off";
        String diagram = Files.readString(Path.of("processes/vxvm-clean-leave.bpmn"))
                .replaceAll("(?s)<bpmndi:BPMNDiagram.*</bpmndi:BPMNDiagram>", "")
                .replaceAll("<bpmn:(incoming|outgoing)>\\w+</bpmn:\\1>", "")
                .replace("id=\"vxvm-clean-leave\"", "id=\"" + id + "\"")
                .replace("targetRef=\"End_NodeHasLeftCleanly\"", "targetRef=\"Call_Hosts\"")
                .replaceFirst("(?=<bpmn:endEvent id=\"End_NodeHasLeftCleanly\")", SHUT_DOWN_AFTER_LEAVE);
        DeploymentBuilder files = repository.createDeployment();
        WholeRunbook.of(id, diagram).forEach(files::addString);
        String deployment = files.deploy().getId();
        try {
            Run run = start(id, Map.of("cluster", "vx-lab-bare", "node", "vb-2", "reason", "a new memory module"));
            run.approve();

            assertThat(run.end()).isEqualTo("End_NodeHasLeftCleanly");
            assertThat(lab.off()).containsExactly("vb-2");
        } finally {
            repository.deleteDeployment(deployment, true, true);
        }
    }

    @Test
    void noGuestStartsWhileASilentNodeHasPower() {
        jdbc.sql("delete from shutdown_record").update();
        Run stop = start("open-vstorage-stop-server", Run.with(SHUTDOWN, "node", "ovs-e1"));
        stop.approve();
        stop.end();
        hosts.fault("ovs-e2", "unreachable", Map.of("mode", "refused"));

        Run restart = start("open-vstorage-restart", Run.with(SHUTDOWN, "drainLimit", "PT5S"));
        restart.approve();
        restart.decide("operator", "Task_SwitchOnByHand", "skip");
        restart.decide("operator", "Task_ResolveServices", "accept");

        restart.resolveFailure("ovs-e2 (its port is closed, but its power is still on)", "abandon");
        restart.end();
        assertThat(hosts.effects("vm started")).isEmpty();
    }
}
