package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.mounted;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.vcs.GroupLink.Location;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LeavePreflightResultTest {

    private final LeavePlan plan = Cvm.ofFour().plan();

    @Test
    void aPlanOfAnEarlierReleaseKeepsItsHashAndRebootsNothing() {
        String stored = Json.write(Map.of("plan", plan, "findings", List.of()));

        LeavePreflightResult leave = Json.read("a plan", stored, LeavePreflightResult.class);

        assertThat(leave.hash()).isEqualTo(plan.hash());
        assertThat(leave.actions()).isEqualTo(plan.actions());
    }

    @Test
    void aRebootHasAnotherHashAndJoinsAfterTheDrawnSteps() {
        LeavePreflightResult reboot = new LeavePreflightResult(plan, List.of(), true, LeaveRecord.EMPTY, false);
        List<PlannedAction> acts = reboot.actions();

        assertThat(reboot.hash()).isNotEqualTo(plan.hash());
        assertThat(acts.stream().dropWhile(act -> !"waitForRecovery".equals(act.step())))
                .extracting(PlannedAction::what)
                .containsExactly(
                        "wait until no recovery is in progress",
                        "join the cluster: VCS brings the group cvm online",
                        "bring the service group mnt_sg online",
                        "switch the service group app_sg back from vx1.lab",
                        "wait until no volume is resynchronising");
    }

    @Test
    void onlyTheLeavingNodeIsInItsScopeAndAForeignScopeIsEmpty() {
        LeavePreflightResult leave = new LeavePreflightResult(plan, List.of(), false, LeaveRecord.EMPTY, false);

        assertThat(NodeScope.values())
                .filteredOn(scope -> leave.isInScope(scope, plan.node()))
                .containsExactly(NodeScope.CLUSTER, NodeScope.LEAVING_NODE);
        assertThat(NodeScope.values())
                .filteredOn(scope -> leave.isInScope(scope, "vx1"))
                .containsExactly(NodeScope.CLUSTER);
    }

    private static LeavePreflightResult reboot(Cvm cvm, boolean keepsGroups) {
        List<Finding> findings = keepsGroups ? List.of(informs("vx2", VcsCode.GROUPS_STAY)) : List.of();
        return new LeavePreflightResult(cvm.plan(), findings, true, LeaveRecord.EMPTY, false);
    }

    private static Cvm withAnotherGroup() {
        Cvm cvm = Cvm.ofFour();
        cvm.group("db_sg").chain("Oracle", "CFSMount").points("/db").onlyOn("vx2");
        return cvm;
    }

    private static boolean isCovered(Cvm now) {
        return reboot(now, true).isCoveredByApprovalOf(reboot(Cvm.ofFour(), true));
    }

    @Test
    void aPlanThatKeepsGroupsCoversOneThatWasLeftOnTheNodeMeanwhile() {
        assertThat(isCovered(withAnotherGroup())).isTrue();
    }

    @Test
    void bothPlansMustKeepGroups() {
        assertThat(reboot(withAnotherGroup(), true).isCoveredByApprovalOf(reboot(Cvm.ofFour(), false)))
                .isFalse();
        assertThat(reboot(withAnotherGroup(), false).isCoveredByApprovalOf(reboot(Cvm.ofFour(), true)))
                .isFalse();
    }

    @Test
    void itDoesNotCoverAGroupThatWouldRunNowhere() {
        Cvm cvm = Cvm.ofFour();
        cvm.groups.get("app_sg").systems.retainAll(List.of("vx2.lab"));

        assertThat(isCovered(cvm)).isFalse();
    }

    @Test
    void itDoesNotCoverTheRestartOfAParentElsewhere() {
        Cvm cvm = withAnotherGroup();
        cvm.group("web_sg").types("Application").onlyOn("vx3").link("db_sg", Location.GLOBAL);

        assertThat(isCovered(cvm)).isFalse();
    }

    @Test
    void itDoesNotCoverAnotherMount() {
        Cvm cvm = withAnotherGroup();
        cvm.mounts.add(mounted("dg1/vol2", "/hand"));

        assertThat(isCovered(cvm)).isFalse();
    }
}
