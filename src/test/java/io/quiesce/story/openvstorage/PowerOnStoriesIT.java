package io.quiesce.story.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.steps.machines.BmcCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** An extra node lost its power, nobody shut the environment down, and the node does not come up as it should. */
@Tag(Part.STORIES)
class PowerOnStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String RESTART = "open-vstorage-restart";
    private static final String NODE = "ovs-e1";
    private static final String BY_HAND = "Task_SwitchOnByHand";
    private static final String IS_BACK = "End_EnvironmentIsBack";
    private static final String ABANDONED = "End_RestartWasAbandoned";
    private static final Map<String, Object> IMPATIENT = Map.of("drainLimit", "PT10S");

    PowerOnStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun restartWith(Fault fault) {
        hosts.fault(NODE, fault);
        hosts.cutPower(NODE);
        return start(RESTART, IMPATIENT);
    }

    /** Any plan verifies the BMCs of the nodes that are up. */
    private void verifyBmcs() {
        StoryRun run = start(RESTART);
        run.asks("Task_ApprovePlan").answer("reject");
        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void aMissingRecordIsAFindingAndARejectedPlanTouchesNothing() {
        hosts.cutPower(NODE);
        StoryRun run = start(RESTART);

        run.findings().assertHas(RestartCode.NO_RECORD);
        StoryRun.Question approval = run.asks("Task_ApprovePlan");
        assertThat(approval.shows("planView").toString()).contains("power on and wait");
        approval.answer("reject");

        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void switchingANodeOnByHandClosesItsQuestion() {
        hosts.fault(NODE, Fault.IGNORES_POWER_ON);
        hosts.cutPower(NODE);
        StoryRun run = start(RESTART).approve();
        assertThat(run.asks(BY_HAND).shows("nodes").toString())
                .contains("1 of 2 not ready yet", NODE, "its power is off");
        run.asks(BY_HAND).answer("wait");
        run.asks(BY_HAND);

        hosts.switchOnByHand(NODE);

        run.endsAt(IS_BACK);
        assertThat(run.decisions()).containsExactly("operator approve", "operator wait");
        assertThat(run.variable("comparison")).contains("no record");
        assertThat(hosts.changes("vm-start")).isEmpty();
    }

    @Test
    void aRefusedLoginAtABmcAsksAtOnceAndCanBeRetried() {
        StoryRun run = restartWith(Fault.BMC_REFUSES_LOGIN).approve();
        time.pass(Duration.ofSeconds(1));
        assertThat(run.questions()).containsExactly(BY_HAND);
        assertThat(
                        run.column(
                                "select text_ from act_hi_varinst where root_proc_inst_id_ = ? and name_ = 'controlsSaid' and text_ <> ''"))
                .singleElement()
                .asString()
                .contains(NODE, "refused the login")
                .doesNotContain("ovs-e2");

        hosts.fix(NODE, Fault.BMC_REFUSES_LOGIN);
        run.asks(BY_HAND).answer("retry");

        run.endsAt(IS_BACK);
        assertThat(hosts.changes("power-on")).containsExactly(NODE);
    }

    @Test
    void aNodeThatHangsIsCutOffOnlyWhenTwoPeopleSaySo() {
        verifyBmcs();
        StoryRun run = restartWith(Fault.HANGS_IN_BOOT).approve();
        run.asks(BY_HAND).answer("force-off");
        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        assertThat(confirmation.shows("force").toString()).contains(NODE, "not written to their disks");
        confirmation.refuses("operator", "confirm").answerAs("approver", "refuse");
        run.asks(BY_HAND);
        assertThat(hosts.changes("force-off")).isEmpty();

        hosts.fix(NODE, Fault.HANGS_IN_BOOT);
        run.force(BY_HAND, "force-off");

        run.endsAt(IS_BACK);
        assertThat(hosts.changes("force-off")).containsExactly(NODE);
    }

    @Test
    void aPersonCutsOffANodeWhoseControllerNothingProves() {
        hosts.fault(NODE, Fault.BMC_WITHOUT_UUID);
        verifyBmcs();
        StoryRun run = restartWith(Fault.HANGS_IN_BOOT);
        run.findings().assertHas(BmcCode.UNPROVED, NODE, ANY);

        run.approve().force(BY_HAND, "force-off");

        StoryRun.Question failure = run.failsAt("Task_ForceOffNodes", NODE);
        assertThat(failure.shows("failure").toString())
                .contains("is not yet verified", "Cut the power of ovs-e1 by hand");
        hosts.cutPower(NODE);
        hosts.fix(NODE, Fault.HANGS_IN_BOOT);
        failure.answer("retry");
        run.endsAt(IS_BACK);
        assertThat(hosts.changes("force-off")).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.contains("is verified"));
    }

    @Test
    void aNodeThatCannotBeCutOffIsAFailureThatAPersonSkips() {
        StoryRun run = restartWith(Fault.HANGS_IN_BOOT).approve();
        run.asks(BY_HAND);
        hosts.fault(NODE, Fault.BMC_DEAD);

        run.force(BY_HAND, "force-off");

        StoryRun.Question failure = run.failsAt("Task_ForceOffNodes", NODE);
        assertThat(failure.shows("failure").toString()).contains("could not be queried");
        failure.answer("skip");
        run.asks("Task_ResolveServices");
        run.abort();
        run.endsAt("End_RestartWasAborted");
        assertThat(run.notes()).anyMatch(note -> note.startsWith("ovs-m1 is up"));
    }

    @Test
    void skippingANodeEndsTheRestartWithOpenIssues() {
        StoryRun run = restartWith(Fault.BMC_DEAD).approve();

        run.asks(BY_HAND).answer("skip");
        run.asks("Task_ResolveServices").answer("accept");

        run.endsAt("End_EnvironmentIsBackWithOpenIssues");
        assertThat(hosts.off()).containsExactly(NODE);
    }

    @Test
    void abandoningTheRestartLeavesTheNodesAsTheyAre() {
        StoryRun run = restartWith(Fault.BMC_DEAD).approve();

        run.asks(BY_HAND).answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(hosts.changes()).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.startsWith(NODE + " is "));
    }

    @Test
    void aVariableThatSomebodyWroteSelectsNoNode(@Autowired RuntimeService runtime) {
        StoryRun run = restartWith(Fault.BMC_DEAD).approve();
        run.asks(BY_HAND);
        String phase = runtime.createProcessInstanceQuery()
                .processDefinitionKey("power-on-nodes")
                .singleResult()
                .getId();

        runtime.setVariable(phase, "group", "all");

        run.failsAt("Task_LookForNodes")
                .because(StepFailureReason.NO_NODE_SELECTED)
                .answer("retry");
        run.failsAt("Task_SwitchOnNodes")
                .because(StepFailureReason.NO_NODE_SELECTED)
                .answer("abandon");
        run.endsAt(ABANDONED);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aDeletionFreesTheCluster() {
        StoryRun run = restartWith(Fault.BMC_DEAD).approve();
        run.asks(BY_HAND);

        run.delete();

        assertThat(run.notes()).anyMatch(note -> note.contains("deleted"));
    }
}
