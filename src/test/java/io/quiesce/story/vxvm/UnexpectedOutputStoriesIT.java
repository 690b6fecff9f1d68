package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Cautions;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Hosts that print what Quiesce does not expect, or are in a state that an administrator has left behind. */
@Tag(Part.STORIES)
class UnexpectedOutputStoriesIT extends Story<ScriptedVcs> {

    private static final String LEAVE = "vxvm-clean-leave";
    private static final String REJOIN = "vxvm-rejoin";
    private static final String CLEAN = "End_NodeHasLeftCleanly";
    private static final String GARBAGE = "unheard of";

    @Autowired
    private Cautions warnings;

    UnexpectedOutputStoriesIT() {
        super(ScriptedVcs::new);
    }

    private StoryRun plan(String runbook) {
        StoryRun run = start(runbook, Map.of("node", "vb-2"));
        run.asks("Task_ApprovePlan");
        return run;
    }

    private void assertAsksSoonAndGoesOn(StoryRun run, String step, String node, String section) {
        Instant begin = hosts.timeOn(node);
        StoryRun.Question failure = run.failsAt(step);
        assertThat(failure.shows("failure").toString()).contains(GARBAGE);
        assertThat(hosts.timeOn(node)).isBefore(begin.plus(Duration.ofMinutes(3)));
        hosts.rewrite(node, section, text -> text);
        failure.answer("retry");
    }

    @ParameterizedTest
    @CsvSource({"vb-2, nodestate, Task_LeaveCluster", "vb-2, ports, Task_VerifyLeave", "vb-1, nidmap, Task_VerifyLeave"
    })
    void unreadableOutputAfterTheLeaveAsksAPerson(String node, String section, String step) {
        hosts.rewrite(node, section, text -> hosts.isMember("vb-2") ? text : GARBAGE);
        StoryRun run = plan(LEAVE).approve();

        assertAsksSoonAndGoesOn(run, step, node, section);

        run.endsAt(CLEAN);
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    @Test
    void anUnreadableMemberBeforeTheLeaveAsksAPerson() {
        hosts.rewrite("vb-1", "tasks", text -> hosts.isMounted("vb-2") ? text : GARBAGE);
        StoryRun run = plan(LEAVE).approve();

        assertAsksSoonAndGoesOn(run, "Task_WaitUntilNodeMayLeave", "vb-1", "tasks");

        run.endsAt(CLEAN);
    }

    @Test
    void anUnreadableWitnessOfTheJoinAsksAPerson() {
        hosts.leaveByHand("vb-2");
        hosts.rewrite("vb-1", "nidmap", text -> hosts.isMember("vb-2") ? GARBAGE : text);
        StoryRun run = plan(REJOIN).approve();

        assertAsksSoonAndGoesOn(run, "Task_JoinCluster", "vb-1", "nidmap");

        run.endsAt("End_NodeIsBack");
    }

    @Test
    void aLeaveWithoutAReasonIsClean() {
        hosts.rewrite("vb-2", "nodestate", text -> text.replaceAll("reason:.*", ""));

        plan(LEAVE).approve().endsAt(CLEAN);
    }

    @Test
    void aNodeThatHasBootedDuringItsLeaveHasNotLeftCleanly() {
        hosts.fault("vb-2", Fault.REOPENED_AT_LEAVE);
        StoryRun run = plan(LEAVE).approve();
        run.waitsFor("leave", "is open");

        hosts.rebootByHand("vb-2");

        run.until("the verdict", () -> run.notes().toString().contains("has left, but not cleanly"));
    }

    @Test
    void aPlanNamesAllUnreadableProbes() {
        List<String> sections =
                List.of("nidmap", "tasks", "states", "resources", "engine", "volumes", "swaps", "loops");
        sections.forEach(section -> hosts.rewrite("vb-2", section, text -> "odd " + section));

        StoryRun.Question plan = plan(LEAVE).asks("Task_ApprovePlan");

        assertThat(plan.shows("planView").toString())
                .contains(sections.stream().map(section -> "odd " + section).toList());
        plan.refuses("operator", "approve");
    }

    @Test
    void anUnreadableEngineShutdownBlocksARebootButNoLeave() {
        List.of("engine", "protocol", "primary").forEach(section -> hosts.rewrite("vb-2", section, text -> GARBAGE));
        StoryRun reboot = plan("vxvm-reboot-node");
        assertThat(reboot.asks("Task_ApprovePlan").shows("planView").toString())
                .contains(GARBAGE, "EngineShutdown is unknown", "names no primary");
        reboot.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        reboot.endsAt("End_PlanWasRejected");

        plan(LEAVE).approve().endsAt(CLEAN);
    }

    @Test
    void disabledPrivateDiskGroupsStopNeitherLeaveNorRejoin() {
        hosts.nodes()
                .forEach(node -> hosts.rewrite(node, "dgs", text -> text + node + "dg disabled,cds 1500000000.16.vb"));

        plan(LEAVE).approve().endsAt(CLEAN);
        plan(REJOIN).approve().endsAt("End_NodeIsBack");
    }

    @Test
    void aDiskGroupThatMayBeSharedAndIsDisabledAfterThePlanKeepsTheNodeIn() {
        hosts.nodes()
                .forEach(node -> hosts.rewrite(
                        node,
                        "dgs",
                        text -> hosts.isMounted("vb-2") ? text : text + "rawdg disabled 1500000000.16.vb"));

        plan(LEAVE).approve().failsAt("Task_UnmountFileSystems");

        assertThat(hosts.changes("leave")).isEmpty();
    }

    @Test
    void theJoinClearsTheWarningAboutGabPorts() {
        hosts.fault("vb-2", Fault.GAB_PORTS_OPEN);
        StoryRun leave = plan(LEAVE).approve();
        leave.endsAt(CLEAN);
        hosts.freeze(ScriptedVcs.MOUNT);

        plan(REJOIN).approve().failsAt("Task_MountFileSystems");

        assertThat(warnings.findByRun(leave.id())).singleElement().matches(caution -> !caution.stillHolds());
    }
}
