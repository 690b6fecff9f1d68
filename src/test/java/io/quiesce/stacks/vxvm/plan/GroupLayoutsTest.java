package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the plan says and does for linked service groups and for mounts that rest on each other. vx2 leaves. */
class GroupLayoutsTest {

    private final Cvm cvm = Cvm.ofFour();

    private List<Finding> findings() {
        return LeaveFindings.find(cvm.cluster(), cvm.survey(), cvm.plan());
    }

    private List<String> steps() {
        return cvm.plan().actions().stream().map(PlannedAction::what).toList();
    }

    private static List<String> names(List<MountStep> steps) {
        return steps.stream()
                .map(step -> step instanceof MountStep.ByVcs group
                        ? group.request().move().group()
                        : ((MountStep.Direct) step).mount().point())
                .toList();
    }

    @Test
    void aFailoverGroupOfMountsIsSwitchedAfterTheDrainAndItsParentFollows() {
        cvm.groups.get("mnt_sg").onlyOn("vx2");

        assertThat(steps())
                .startsWith(
                        "take the service group app_sg offline",
                        "wait until no shared volume is in use",
                        "switch the service group mnt_sg to vx1.lab",
                        "bring the service group app_sg online on vx1.lab");
        assertThat(findings())
                .contains(
                        informs("mnt_sg", VcsCode.SWITCHED_TO, "vx1.lab"),
                        informs("app_sg", VcsCode.FOLLOWS_CHILDREN, List.of("mnt_sg"), "vx1.lab"));
    }

    @Test
    void aChildGoesWhereItsParentCanFollow() {
        cvm.groups.get("mnt_sg").onlyOn("vx2");
        cvm.groups.get("app_sg").on("vx1", "OFFLINE", "FAULTED");

        assertThat(cvm.plan().moves()).extracting(GroupMove::to).containsExactly("vx3.lab", "vx3.lab");
    }

    @Test
    void aFirmParentOnAnotherNodeIsRestartedWithConsent() {
        cvm.group("web").types("Application").onlyOn("vx1").link("app_sg", Location.REMOTE);

        assertThat(steps())
                .startsWith(
                        "take the service group web offline on vx1.lab",
                        "switch the service group app_sg to vx3.lab",
                        "bring the service group web online on vx1.lab");
        assertThat(findings())
                .contains(needsConsent("web", VcsCode.RESTARTED_FOR_CHILDREN, "vx1.lab", List.of("app_sg")));
    }

    @Test
    void eachGroupThatWillRunNowhereNeedsConsent() {
        cvm.group("web").types("Application").onlyOn("vx1").link("app_sg", Location.GLOBAL);
        LeavePlan plan = LeavePlan.of(cvm.cluster(), cvm.survey(), false);

        assertThat(LeaveFindings.find(cvm.cluster(), cvm.survey(), plan))
                .contains(
                        needsConsent("app_sg", VcsCode.OFFLINE_AS_ASKED),
                        needsConsent("web", VcsCode.STOPPED_FOR_CHILDREN, List.of("app_sg"), "vx1.lab"),
                        needsConsent("web", VcsCode.NOBODY_TAKES_OVER));
    }

    @Test
    void aParentThatTheRunCannotStopBlocks() {
        cvm.group("web").types("Application").onlyOn("vx1").link("app_sg", Location.SITE);
        cvm.group("paths").types("Application").requires();
        cvm.groups.get("cvm").requires("paths");

        assertThat(findings())
                .contains(blocks("app_sg", VcsCode.PARENT_STAYS, "web"), blocks("paths", VcsCode.PARENT_STAYS, "cvm"));
    }

    @Test
    void theProgramsOfTheCvmGroupAndOfAChildOfMountsStopAfterThoseMounts() {
        cvm.groups.get("cvm").chain("CSSD", "CVMCluster");
        cvm.group("lock").types("Application");
        cvm.groups.get("mnt_sg").requires("lock");

        assertThat(cvm.plan().actions())
                .filteredOn(action -> action.command() != null)
                .map(PlannedAction::command)
                .containsExactly(
                        "hagrp -switch app_sg -to vx1.lab",
                        "hagrp -offline mnt_sg -sys vx2.lab",
                        "hagrp -offline lock -sys vx2.lab",
                        "hares -offline cvm_CSSD -sys vx2.lab",
                        "hagrp -offline cvm -sys vx2.lab");
        assertThat(findings()).extracting(Finding::severity).doesNotContain(FindingSeverity.BLOCKS);
    }

    @Test
    void mountsGoInnerFirstAndComeBackOuterFirstWhoeverManagesThem() {
        cvm.group("z_inner").types("CFSMount").points("/data/old/2020");
        cvm.mounts.add(mounted("dg1/vol2", "/data/old"));
        cvm.mounts.add(mounted("dg1/vol3", "/database"));
        cvm.mounts.add(new ClusterMount("dg1/vol2", "/inbox", "", false, "", "", "", "/data/old/inbox"));
        LeavePlan plan = cvm.plan();

        assertThat(names(MountOrder.leaving(plan)))
                .containsExactly("z_inner", "/inbox", "/data/old", "mnt_sg", "/database");
        assertThat(names(MountOrder.returning(plan.moves(), plan.mounts(), plan.host())))
                .containsExactly("mnt_sg", "/data/old", "z_inner", "/inbox", "/database");
    }

    @Test
    void aMountBelowAGroupWithProgramsBlocks() {
        cvm.groups.get("mnt_sg").types("CFSMount", "Application");
        cvm.mounts.add(mounted("dg1/vol2", "/data/old"));

        assertThat(findings()).contains(blocks("mnt_sg", VcsCode.MOUNT_IN_THE_WAY, List.of("/data/old")));
    }

    @Test
    void aMountBelowAGroupThatStopsBeforeTheDrainBlocks() {
        cvm.groups.get("app_sg").types("Application", "Mount").points("/app");
        cvm.mounts.add(mounted("dg1/vol2", "/app/old"));

        assertThat(findings()).contains(blocks("app_sg", VcsCode.MOUNT_IN_THE_WAY, List.of("/app/old")));
    }

    @Test
    void aMountBelowAGroupThatOnlyMountsDoesNotBlock() {
        cvm.mounts.add(mounted("dg1/vol2", "/data/old"));

        assertThat(findings()).extracting(Finding::severity).containsOnly(FindingSeverity.INFORMS);
    }
}
