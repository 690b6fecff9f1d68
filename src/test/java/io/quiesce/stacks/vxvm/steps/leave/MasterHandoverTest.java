package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.cluster.CvmRole.MASTER;
import static io.quiesce.stacks.vxvm.cluster.CvmRole.SLAVE;
import static io.quiesce.stacks.vxvm.steps.Leaving.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.Leaving;
import io.quiesce.stacks.vxvm.steps.leave.MasterHandover.AwaitQuietCluster;
import io.quiesce.stacks.vxvm.steps.leave.MasterHandover.HandRoleTo;
import io.quiesce.stacks.vxvm.steps.leave.MasterHandover.NoSuccessor;
import io.quiesce.stacks.vxvm.steps.leave.MasterHandover.NothingToHandOver;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MasterHandoverTest {

    private static final LeavePlan TO_VX1 = Leaving.plan(List.of(), List.of(), "vx1");

    private final Member master = member("vx3", MASTER, "vx3.lab");
    private final Member slave = member("vx3", SLAVE, "vx1.lab");

    @Test
    void theMasterHandsItsRoleOnInAQuietCluster() {
        assertThat(MasterHandover.of(TO_VX1, master, Optional.of(member("vx1", SLAVE, "vx3.lab"))))
                .isEqualTo(new HandRoleTo("vx1.lab"));
    }

    @Test
    void theHandoverWaitsWhileANodeLeaves() {
        assertThat(MasterHandover.of(TO_VX1, master, Optional.of(member("vx1", SLAVE, "vx3.lab", 1))))
                .isEqualTo(new AwaitQuietCluster("vx3", "The cluster is reconfiguring, as vx1 says."));
    }

    @Test
    void theHandoverEndsOnceNoMemberNamesTheOldMaster() {
        assertThat(MasterHandover.of(TO_VX1, slave, Optional.of(member("vx1", MASTER, "vx1.lab"))))
                .isEqualTo(new NothingToHandOver());
        assertThat(MasterHandover.of(TO_VX1, slave, Optional.of(member("vx1", SLAVE, "vx3.lab"))))
                .isEqualTo(new AwaitQuietCluster("vx1", "vx1 still names vx3.lab as the master."));
    }

    @Test
    void aNodeThatHasBecomeTheMasterSinceThePlanHandsTheRoleToNobody() {
        assertThat(MasterHandover.of(Leaving.plan(), master, Optional.empty())).isEqualTo(new NoSuccessor());
        assertThat(MasterHandover.of(Leaving.plan(), slave, Optional.empty())).isEqualTo(new NothingToHandOver());
    }

    /** Below cluster protocol 100 the role cannot be handed on. */
    @Test
    void aMasterLeavesWithoutASuccessorOnlyWithConsent() {
        Finding consent = Finding.needsConsent("vx3", LeaveCode.PROTOCOL_TOO_OLD, 90, 100)
                .withKind(LeaveFindings.LEAVES_AS_MASTER);

        assertThat(MasterHandover.asApproved(
                        new LeavePreflightResult(Leaving.plan(), List.of(consent), false, LeaveRecord.EMPTY, false),
                        master,
                        Optional.empty()))
                .isEqualTo(new NothingToHandOver());
        assertThat(MasterHandover.asApproved(
                        new LeavePreflightResult(Leaving.plan(), List.of(), false, LeaveRecord.EMPTY, false),
                        master,
                        Optional.empty()))
                .isEqualTo(new NoSuccessor());
    }

    @Test
    void noOtherConsentLetsAMasterLeave() {
        List<Finding> other = List.of(Finding.needsConsent("vx3", LeaveCode.ONE_SURVIVOR));
        LeavePreflightResult approved =
                new LeavePreflightResult(Leaving.plan(), other, false, LeaveRecord.EMPTY, false);

        assertThat(MasterHandover.asApproved(approved, master, Optional.empty()))
                .isEqualTo(new NoSuccessor());
    }

    @Test
    void theHandoverIsNotOverWhileTheNewMasterReconfigures() {
        assertThat(MasterHandover.of(TO_VX1, slave, Optional.of(member("vx1", MASTER, "vx1.lab", 1))))
                .isInstanceOf(AwaitQuietCluster.class);
    }
}
