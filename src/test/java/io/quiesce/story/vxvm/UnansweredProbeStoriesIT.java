package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.StoryRun;
import io.quiesce.story.StoryWire;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.vxvm.SilencedProbe.Probe;
import io.quiesce.story.vxvm.SilencedProbe.Silence;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * No guard of a leave takes a missing answer for a good one. Each story silences one probe during one step, so that no
 * other guard can stand in. The node vb-2 leaves, and vb-1 remains.
 */
@Tag(Part.STORIES)
class UnansweredProbeStoriesIT extends DatabaseGroupStory {

    @Autowired
    private StoryWire wire;

    /** What the cluster needs, so that the run comes to a guard. */
    enum Setting {
        USUAL,
        MASTER,
        /** A file system that VCS does not manage. */
        OWN_MOUNT,
        /** A group with a program and a mount. */
        DATABASE,
        /** Likewise, with a holder that is waited for once the program has stopped. */
        BACKUP,
        /** A group that must stop before its child can unmount. */
        PARENT,
        /** A group with a mount on vb-1, which must stop while the database moves. */
        PEER_MOUNT,
        SLOW_START
    }

    private void arrange(Setting setting) {
        switch (setting) {
            case USUAL -> {}
            case MASTER -> hosts.makeMasterByHand("vb-2");
            case OWN_MOUNT -> hosts.mountByHand("vb-2", "/data/old");
            case DATABASE -> addSales();
            case BACKUP -> {
                addSalesWithUnknownProgram();
                hosts.holders().start("vb-2", "tar", "/sales/orders");
            }
            case PARENT -> {
                hosts.failoverGroup("shop_mnt").mount("/shop").onlineOn("vb-2");
                hosts.failoverGroup("shop")
                        .program("shopd", "/shop/orders")
                        .requires("shop_mnt", Dependency.ONLINE_LOCAL_FIRM)
                        .onlineOn("vb-2");
            }
            case PEER_MOUNT ->
                hosts.failoverGroup("portal")
                        .mount("/portal")
                        .requires(ScriptedVcs.DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                        .onlineOn("vb-1");
            case SLOW_START -> hosts.group(ScriptedVcs.DATABASE).startTakes("vb-1", Duration.ofMinutes(1));
        }
    }

    private SilencedProbe silence(String step, String node, Probe probe, Silence silence) {
        SilencedProbe silenced = new SilencedProbe(hosts, node, probe, silence, () -> isAtWork(step));
        wire.connect(silenced);
        return silenced;
    }

    private boolean isAtWork(String step) {
        return jdbc.sql("select step from work where state = 'RUNNING'")
                .query(String.class)
                .list()
                .contains(step);
    }

    private void assertAsksWithoutAChange(StoryRun run, String step, SilencedProbe silenced, String end) {
        StoryRun.Question failure = run.failsAt(step);
        assertThat(silenced.changesSince()).isEmpty();

        wire.connect(hosts);
        hosts.holders().finish("vb-2", "tar");
        failure.answer("retry");
        run.endsAt(end);
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @ParameterizedTest(name = "{0}: {2}, {5}")
    @CsvSource(textBlock = """
            may-stop,        USUAL,      Task_HaltServiceGroups,     vb-1, MEMBER,      UNREACHABLE
            group state,     USUAL,      Task_HaltServiceGroups,     vb-2, GROUPS,      PROGRAM_HANGS
            holders,         PARENT,     Task_HaltServiceGroups,     vb-2, HOLDERS,     PROGRAM_HANGS
            holders,         PEER_MOUNT, Task_HaltServiceGroups,     vb-1, HOLDERS,     UNREACHABLE
            group state,     SLOW_START, Task_SampleServiceGroups,   vb-2, GROUPS,      TIMEOUT
            may-stop,        USUAL,      Task_HaltOtherApplications, vb-1, MEMBER,      UNREADABLE
            application,     USUAL,      Task_HaltOtherApplications, vb-2, APPLICATION, TIMEOUT
            open volumes,    USUAL,      Task_SampleOpenVolumes,     vb-2, HOLDERS,     CONNECTION_LOST
            group state,     DATABASE,   Task_SampleOpenVolumes,     vb-2, GROUPS,      SHELL_FAILS
            holders,         USUAL,      Task_UnmountFileSystems,    vb-2, HOLDERS,     PROGRAM_HANGS
            group state,     USUAL,      Task_UnmountFileSystems,    vb-2, GROUPS,      UNREADABLE
            may-stop of VCS, USUAL,      Task_UnmountFileSystems,    vb-1, MEMBER,      TIMEOUT
            may-stop,        OWN_MOUNT,  Task_UnmountFileSystems,    vb-1, MEMBER,      SHELL_FAILS
            holders,         BACKUP,     Task_SampleMountHolders,    vb-2, HOLDERS,     PROGRAM_HANGS
            group state,     BACKUP,     Task_SampleMountHolders,    vb-2, GROUPS,      UNREACHABLE
            open volumes,    USUAL,      Task_ProveVolumesClosed,    vb-2, HOLDERS,     UNREADABLE
            master,          MASTER,     Task_HandOverMaster,        vb-2, MEMBER,      TIMEOUT
            successor,       MASTER,     Task_HandOverMaster,        vb-1, MEMBER,      PROGRAM_HANGS
            reconfiguration, USUAL,      Task_WaitUntilNodeMayLeave, vb-2, MEMBERSHIP,  PROGRAM_HANGS
            open volumes,    USUAL,      Task_WaitUntilNodeMayLeave, vb-2, HOLDERS,     TIMEOUT
            group state,     USUAL,      Task_WaitUntilNodeMayLeave, vb-2, GROUPS,      CONNECTION_LOST
            remaining nodes, USUAL,      Task_WaitUntilNodeMayLeave, vb-1, MEMBER,      UNREACHABLE
            reconfiguration, USUAL,      Task_LeaveCluster,          vb-2, MEMBERSHIP,  UNREADABLE
            open volumes,    USUAL,      Task_LeaveCluster,          vb-2, HOLDERS,     SHELL_FAILS
            group state,     USUAL,      Task_LeaveCluster,          vb-2, GROUPS,      PROGRAM_HANGS
            may-stop,        USUAL,      Task_LeaveCluster,          vb-1, MEMBER,      CONNECTION_LOST
            own view,        USUAL,      Task_VerifyLeave,           vb-2, MEMBER,      PROGRAM_HANGS
            witness,         USUAL,      Task_VerifyLeave,           vb-1, MEMBER,      UNREACHABLE
            """)
    void aLeaveAsksAndChangesNothing(
            String guard, Setting setting, String step, String node, Probe probe, Silence silence) {
        arrange(setting);
        SilencedProbe silenced = silence(step, node, probe, silence);

        assertAsksWithoutAChange(leave().approve(), step, silenced, LEFT);
    }

    @ParameterizedTest(name = "{0}: {2}, {5}")
    @CsvSource(textBlock = """
            GAB ports,           USUAL,    Task_CloseGabPorts,    vb-2, MEMBER,  TIMEOUT
            may-stop,            USUAL,    Task_CloseGabPorts,    vb-1, MEMBER,  UNREADABLE
            GAB ports,           USUAL,    Task_RebootHosts,      vb-2, MEMBER,  PROGRAM_HANGS
            may-stop,            USUAL,    Task_RebootHosts,      vb-1, MEMBER,  UNREACHABLE
            holders of the peer, DATABASE, Task_MountFileSystems, vb-1, HOLDERS, PROGRAM_HANGS
            name of the peer,    DATABASE, Task_MountFileSystems, vb-1, MEMBER,  TIMEOUT
            """)
    void aRebootAsksAndChangesNothing(
            String guard, Setting setting, String step, String node, Probe probe, Silence silence) {
        arrange(setting);
        SilencedProbe silenced = silence(step, node, probe, silence);

        assertAsksWithoutAChange(
                start("vxvm-reboot-node", Map.of("node", "vb-2")).approve(), step, silenced, BACK);
    }

    @ParameterizedTest
    @CsvSource({"vb-2, MEMBER, TIMEOUT", "vb-2, HOLDERS, PROGRAM_HANGS", "vb-1, MEMBER, UNREACHABLE"})
    void aPlanCannotBeApproved(String node, Probe probe, Silence silence) {
        silence("Task_SurveyMember", node, probe, silence);

        leave().asks("Task_ApprovePlan").refuses("operator", "approve");
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMEOUT", "PROGRAM_HANGS"})
    void aLostRequestToLeaveIsNotRepeatedWhileTheVolumesAreUnknown(Silence silence) {
        hosts.loseCommands("vb-2", "hagrp -offline cvm");
        StoryRun run = leave().approve();
        run.until("the request", () -> run.notes().toString().contains("is asked to leave"));
        SilencedProbe silenced = silence("Task_LeaveCluster", "vb-2", Probe.HOLDERS, silence);
        hosts.fixConnection("vb-2");

        time.pass(Duration.ofMinutes(1));

        assertThat(silenced.changesSince()).isEmpty();
    }

    @Test
    void aNodeThatFallsSilentAfterItsLeaveHasNotLeftCleanly() {
        silence("Task_VerifyLeave", "vb-2", Probe.MEMBER, Silence.UNREACHABLE);

        leave().approve().endsAt("End_NodeHasLeftNotCleanly");
    }

    @Test
    void aSilentPeerCountsAsOneThatHasTheFileSystemMounted() {
        hosts.leaveByHand("vb-1");
        hosts.joinByHand("vb-1");
        hosts.mountByHand("vb-1");
        SilencedProbe silenced = silence("Task_UnmountFileSystems", "vb-1", Probe.MOUNTS, Silence.TIMEOUT);

        leave().approve().endsAt(LEFT);

        assertThat(silenced.changesSince()).startsWith("primary vb-1", "unmount vb-2");
    }
}
