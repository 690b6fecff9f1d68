package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.ill;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.resync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.stacks.vxvm.VxvmFindingAssertions;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JoinFindingsTest extends VxvmFindingAssertions {

    private Cvm cvm = Cvm.ofFour().left("vx2");

    @Override
    public List<Finding> findings() {
        return JoinFindings.find(cvm.cluster(), "vx2", cvm.all(), false);
    }

    @Test
    void saysOfAHealthyClusterWhatIsGoingToHappen() {
        assertThat(findings())
                .containsExactly(
                        informs("vx", JoinCode.DISKS_PAUSE),
                        informs("vx2", JoinCode.LAST_REASON, "user initiated stop"),
                        informs("vx2", JoinCode.BY_VCS));
    }

    @Test
    void saysOfABareClusterThatTheProgramItselfIsCalled() {
        cvm.bare();

        assertThat(graver()).isEmpty();
        assertInforms("vx2", JoinCode.WITHOUT_MONITOR);
    }

    @Test
    void saysThatAnEngineWhichIsOnlyNotStartedIsStarted() {
        cvm.node("vx2").actor = Actor.UNCLEAR;
        cvm.node("vx2").vcsAnswers = false;

        assertThat(graver()).isEmpty();
        assertInforms("vx2", JoinCode.VCS_STARTS_FIRST);
    }

    @Test
    void blocksWhenItIsNotClearWhoActs() {
        cvm.node("vx2").actor = Actor.UNCLEAR;
        cvm.node("vx2").vcsAnswers = false;
        cvm.groups.get("cvm").systems.remove(host("vx2"));
        cvm.groups.get("cvm").states.remove(host("vx2"));

        assertThat(graver())
                .containsExactly(
                        blocks("cvm", JoinCode.NOT_IN_SYSTEM_LIST, "vx2.lab"), blocks("vx2", JoinCode.ACTOR_UNCLEAR));
    }

    @Test
    void blocksUnderServiceguard() {
        cvm.bare().nodes.values().forEach(node -> node.actor = Actor.SERVICEGUARD);

        assertOnlyBlocks("vx2", JoinCode.SERVICEGUARD);
    }

    @Test
    void blocksWhenOnlyTheMembersHaveAMonitor() {
        cvm.node("vx2").actor = Actor.NONE;
        cvm.node("vx2").vcsAnswers = false;

        assertOnlyBlocks("vx2", JoinCode.MONITOR_ONLY_ON_MEMBERS);
    }

    @Test
    void blocksWhenTheNodeCannotBeSeen() {
        cvm.silent.add("vx2");

        assertOnlyBlocks("vx2", CvmCode.NODE_IS_SILENT, "nothing was sent: no route");
    }

    @Test
    void blocksWhenTheInventoryDoesNotHaveIt() {
        assertThat(JoinFindings.find(cvm.cluster(), "vx9", cvm.all(), false))
                .contains(blocks("vx9", CvmCode.NOT_IN_INVENTORY));
    }

    @Test
    void blocksWhenItIsAMemberAlready() {
        cvm = Cvm.ofFour();

        assertOnlyBlocks("vx2", JoinCode.MEMBER_ALREADY);
    }

    @Test
    void blocksWhileItIsJoiningAlready() {
        cvm.node("vx2").state = MembershipState.JOINING;

        assertOnlyBlocks("vx2", CvmCode.IN_TRANSITION, "joining");
    }

    @Test
    void blocksWhenItsVxconfigdIsDisabled() {
        cvm.node("vx2").configdIsDisabled();

        assertOnlyBlocks("vx2", CvmCode.CONFIGD_DISABLED);
    }

    @Test
    void blocksWhileANodeIsFencedOut() {
        cvm.node("vx2").fencing = true;

        assertOnlyBlocks("vx", CvmCode.NOT_QUIET, "a node is being fenced out");
    }

    @Test
    void blocksWhileAnotherReconfigurationIsUnderWay() {
        cvm.node("vx1").joiners = Set.of(3);

        assertOnlyBlocks("vx", CvmCode.NOT_QUIET, "vx4.lab is joining");
    }

    @Test
    void blocksWhenTheMembersDisagree() {
        cvm.forget(cvm.node("vx3"), "vx4");

        assertThat(graver()).singleElement().extracting(Finding::code).isEqualTo(CvmCode.DIFFERENT_MEMBERS.id());
    }

    @Test
    void blocksWhenTheMembersCountItAlready() {
        cvm = Cvm.ofFour();
        cvm.node("vx2").isOut("recovery in progress");

        assertOnlyBlocks("vx2", CvmCode.OUTSIDER_IS_COUNTED, "out of the cluster", "vx1");
    }

    @Test
    void blocksWhenThereIsNobodyToJoin() {
        cvm.left("vx1").left("vx3").left("vx4");

        assertOnlyBlocks("vx", JoinCode.NO_MEMBER);
    }

    @Test
    void asksWhenAMemberIsSilentAndTwoOthersAreNot() {
        cvm.silent.add("vx3");

        assertThat(graver())
                .containsExactly(needsConsent("vx3", CvmCode.MEMBER_IS_SILENT, "nothing was sent: no route")
                        .withKind("silent"));
    }

    @Test
    void blocksWhenTooFewMembersAreLeftToBearTheJoinOut() {
        cvm.silent.addAll(Set.of("vx3", "vx4"));

        assertThat(graver())
                .extracting(Finding::severity, Finding::subject)
                .containsExactly(tuple(FindingSeverity.BLOCKS, "vx3"), tuple(FindingSeverity.BLOCKS, "vx4"));
    }

    @Test
    void asksWhileARecoveryHoldsTheJoinUp() {
        cvm.node("vx1").volumes = List.of(ill("dg1/vol1", "SYNC"));
        cvm.node("vx1").tasks = List.of(resync(58.48, "vol1"));

        assertThat(graver())
                .containsExactly(
                        needsConsent("dg1/vol1", CvmCode.RECOVERY_DELAYS_JOIN, List.of("SYNC"))
                                .withKind("recovery"),
                        needsConsent("vx1", CvmCode.TASK_DELAYS_JOIN, "RDWRBACK 58% (vol1)")
                                .withKind("task 198"));
    }

    @Test
    void blocksWhenVcsWouldRefuse() {
        cvm.groups.get("cvm").frozen = true;
        cvm.troubles.add(new ResourceTrouble("cvm_clus", host("vx3"), "ADMIN_WAIT"));

        assertThat(graver())
                .containsExactly(
                        blocks("cvm", JoinCode.CVM_FROZEN),
                        blocks("cvm_clus", VcsCode.GIVEN_UP, "vx3.lab", "ADMIN_WAIT"));
    }

    @Test
    void aNodeThatStillLeavesIsJudgedLikeAnyOtherMember() {
        cvm = Cvm.ofFour();
        cvm.node("vx1").leavers = Set.of(1);
        cvm.systems.put("vx2.lab", "EXITED");

        assertThat(graver())
                .extracting(Finding::code)
                .contains(CvmCode.NOT_QUIET.id(), CvmCode.NO_CLUSTER_MANAGER.id());
    }
}
