package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.stacks.vxvm.cluster.Fixtures.host;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.JoinPending;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.JoinUnproven;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.Joined;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.NotAdmitted;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoinProofTest {

    private static final String STOPPED = Membership.USER_INITIATED_STOP;

    private Cvm cvm = Cvm.ofFour();

    private JoinVerdict verdict() {
        return JoinProof.judge(host("vx2"), cvm.look("vx2"), cvm.others(), STOPPED);
    }

    @Test
    void hasJoinedWhenTheNodeAndEveryOtherMemberSaySo() {
        assertThat(verdict()).isEqualTo(new Joined());
    }

    @Test
    void isBorneOutByTwoOfThree() {
        cvm.silent.add("vx4");

        assertThat(verdict()).isEqualTo(new Joined());
    }

    @Test
    void isBorneOutByOneWhereThereIsOnlyOne() {
        cvm = new Cvm(2);

        assertThat(verdict()).isEqualTo(new Joined());
    }

    @Test
    void waitsForARecoveryEvenIfItWaitedForOneBefore() {
        cvm.left("vx2").node("vx2").reason = "recovery in progress";

        assertThat(verdict()).isEqualTo(new JoinPending("recovery in progress"));
        assertThat(JoinProof.judge(host("vx2"), cvm.look("vx2"), cvm.others(), "recovery in progress"))
                .isEqualTo(new JoinPending("recovery in progress"));
    }

    @Test
    void hasNotBegunWhileTheReasonIsStillTheOldOneOrNone() {
        cvm.left("vx2");
        assertThat(verdict()).isEqualTo(new JoinUnproven("The node has not begun to join"));

        cvm.node("vx2").reason = "";
        assertThat(verdict()).isEqualTo(new JoinUnproven("The node has not begun to join"));
    }

    /** On a second attempt to join, the node reports the old reason until the VCS agent acts. */
    @Test
    void waitsWhileVcsIsAtItWhateverTheReason() {
        cvm.left("vx2").node("vx2").reason = "minor number conflict";
        cvm.groups.get("cvm").on("vx2", "OFFLINE", "STARTING");

        assertThat(verdict()).isEqualTo(new JoinPending("VCS is working on the group cvm"));
    }

    @Test
    void isRefusedWhenVcsHasGivenUpEvenIfTheReasonIsTheOldOne() {
        cvm.left("vx2");
        cvm.groups.get("cvm").on("vx2", "OFFLINE", "FAULTED");

        assertThat(verdict())
                .isEqualTo(new NotAdmitted(
                        STOPPED + "; VCS reports the group cvm as faulted here until you clear the fault"));
    }

    @Test
    void waitsUntilTheWholeGroupOfCvmIsOnline() {
        cvm.groups.get("cvm").on("vx2", "PARTIAL", "STARTING");

        assertThat(verdict()).isEqualTo(new JoinPending("VCS is still working on the group cvm"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cannot find disk on slave node",
                "cannot obtain configuration data",
                "cluster device open failed",
                "clustering license mismatch with master node",
                "clustering license not available",
                "connection refused by master",
                "join timed out during reconfiguration",
                "klog update failed",
                "master aborted during join",
                "minor number conflict",
                "protocol version out of range",
                "transition to role failed",
                "user initiated abort",
                "vxconfigd is not enabled",
                "something that no manual names"
            })
    void isRefusedForEveryOtherReason(String reason) {
        cvm.left("vx2").node("vx2").reason = reason;

        assertThat(verdict()).isEqualTo(new NotAdmitted(reason));
    }

    @Test
    void isRefusedWhenSomebodyStoppedItMeanwhile() {
        cvm.left("vx2");

        assertThat(JoinProof.judge(host("vx2"), cvm.look("vx2"), cvm.others(), "recovery in progress"))
                .isEqualTo(new NotAdmitted(STOPPED));
    }

    @Test
    void waitsWhileTheNodeIsJoining() {
        cvm.node("vx2").state = MembershipState.JOINING;
        assertThat(verdict()).isEqualTo(new JoinPending("the node is joining"));

        cvm.node("vx2").mode =
                new ClusterMode(true, CvmRole.SLAVE, Optional.of(host("vx1")), Optional.of("master update"));
        assertThat(verdict()).isEqualTo(new JoinPending("the node is joining (master update)"));
    }

    @Test
    void waitsWhileTheNodeIsThrownOut() {
        cvm.node("vx2").state = MembershipState.ABORTING;

        assertThat(verdict()).isEqualTo(new JoinPending("the node is being evicted (cluster aborting)"));
    }

    @Test
    void waitsWhileAnotherStillSeesItJoining() {
        cvm.node("vx1").joiners = Set.of(1);

        assertThat(verdict()).isEqualTo(new JoinPending("vx1 still sees the node joining"));
    }

    @Test
    void waitsWhileItsRoleOrItsDiskGroupsAreNotSettled() {
        cvm.node("vx2").groups = List.of(new DiskGroup("dg1", false, true));
        assertThat(verdict()).isEqualTo(new JoinPending("shared disk groups cannot be used on the node yet: dg1"));

        cvm.node("vx2").says(CvmRole.NOT_SET);
        assertThat(verdict()).isEqualTo(new JoinPending("the node's role is not settled yet"));

        cvm.node("vx2").configdIsDisabled();
        assertThat(verdict()).isEqualTo(new JoinPending("vxconfigd is disabled on the node"));
    }

    @Test
    void waitsWhileTheClusterIsNotAtRest() {
        cvm.node("vx3").switching = true;

        assertThat(verdict()).isEqualTo(new JoinPending("vx3 says that the master role is being transferred"));
    }

    @Test
    void isNotKnownWhenTheNodeCannotBeRead() {
        cvm.silent.add("vx2");

        assertThat(verdict()).isEqualTo(new JoinUnproven("The node could not be read: nothing was sent: no route"));
    }

    @Test
    void isNotKnownWhenTooFewOthersCanBeHeard() {
        cvm.silent.addAll(Set.of("vx3", "vx4"));

        assertThat(((JoinUnproven) verdict()).why())
                .startsWith("The node says that it is a member, and 1 of the 2 required members can confirm it");
    }

    @Test
    void isNotKnownWhenTheNodeIsAClusterOfItsOwn() {
        cvm.node("vx2").members = Set.of(1);
        cvm.left("vx1").left("vx3").left("vx4");

        assertThat(((JoinUnproven) verdict()).why()).contains("0 of the 1 required members ");
    }

    @Test
    void isNotKnownWhenAnotherDoesNotCountIt() {
        cvm.forget(cvm.node("vx3"), "vx2");

        assertThat(verdict()).isEqualTo(new JoinUnproven("The node says that it is a member; vx3 does not count it"));
    }

    @Test
    void isNotKnownWhileVcsSaysThatCvmDoesNotRunOnIt() {
        cvm.groups.get("cvm").on("vx2", "OFFLINE");
        assertThat(verdict())
                .isEqualTo(
                        new JoinUnproven(
                                "The node says that it is a member; VCS on vx1, vx3, vx4, the node says that CVM does not run on it"));

        cvm.groups.get("cvm").on("vx2", "OFFLINE", "STARTING");
        assertThat(verdict()).isEqualTo(new JoinPending("VCS is still working on the group cvm"));
    }

    @Test
    void isNotKnownWhenTheMembersCountOthersDifferently() {
        cvm.forget(cvm.node("vx3"), "vx4");

        assertThat(((JoinUnproven) verdict()).why()).startsWith("The members disagree about the membership: ");
    }
}
