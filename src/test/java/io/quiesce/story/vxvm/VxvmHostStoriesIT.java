package io.quiesce.story.vxvm;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The checks and phases that all stacks share work in a leave too. */
@Tag(Part.STORIES)
class VxvmHostStoriesIT extends Story<ScriptedVxvm> {

    private static final String SHUT_DOWN_AFTER_LEAVE = """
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

    VxvmHostStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @Test
    void anOpenChangeOfTheOtherNodeIsAWarningForALeaveButNotForARejoin(@Autowired OpenChanges changes) {
        changes.open("an earlier run", "vx", OpenChange.of("vb-1", OpenChange.DRAWN, "depooled", "depooled"));

        StoryRun leave = start("vxvm-clean-leave", Map.of("node", "vb-2"));

        assertThat(leave.checkWarnings()).containsExactly("vb-1 [depooled]", "vx [all hosts]");
        leave.approve().endsAt("End_NodeHasLeftCleanly");
        assertThat(start("vxvm-rejoin", Map.of("node", "vb-2")).checkWarnings()).isEmpty();
    }

    @Test
    void anOpenChangeThatTheApproverHasNotSeenStopsALeave(@Autowired OpenChanges changes) {
        StoryRun leave = start("vxvm-clean-leave", Map.of("node", "vb-2"));
        leave.asks("Task_ApprovePlan");
        changes.open("an earlier run", "vx", OpenChange.of("vb-1", OpenChange.DRAWN, "depooled", "depooled"));

        StoryRun.Question refusal = leave.approve().asks("Task_ResolveFailure");

        assertThat(refusal.shows("failure").path("text").asText()).contains("cannot spare vb-2", "depooled");
    }

    @Test
    void anAddressThatLeadsToAnotherNodeBlocksThePlan() {
        hosts.swapAddresses("vb-1", "vb-2");

        StoryRun run = start("vxvm-clean-leave", Map.of("node", "vb-2"));

        run.findings().assertBlocks(IdentityCode.NAME_OF_OTHER_NODE, "vb-1" + ANY, "vb-1");
        run.asks("Task_ApprovePlan").refuses("operator", "approve");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aDrawnShutdownAfterALeaveWaitsUntilTheGabPortsAreClosed(@Autowired RepositoryService repository)
            throws IOException {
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
            StoryRun run = start(id, Map.of("node", "vb-2")).approve();
            StoryRun.Question question = run.asks("Task_ResolveFailure").because(VxvmFailureReason.GAB_PORTS_OPEN);
            assertThat(hosts.off()).isEmpty();

            hosts.stopCfs("vb-2");
            question.answer("retry");

            run.endsAt("End_NodeHasLeftCleanly");
            assertThat(hosts.off()).containsExactly("vb-2");
        } finally {
            repository.deleteDeployment(deployment, true, true);
        }
    }
}
