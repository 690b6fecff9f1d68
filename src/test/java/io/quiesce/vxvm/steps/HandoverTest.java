package io.quiesce.vxvm.steps;

import static io.quiesce.vxvm.Mode.Role.MASTER;
import static io.quiesce.vxvm.Mode.Role.SLAVE;
import static io.quiesce.vxvm.steps.Leaving.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.plan.Finding;
import io.quiesce.vxvm.LeaveFindings;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Member;
import io.quiesce.vxvm.steps.Handover.Ask;
import io.quiesce.vxvm.steps.Handover.Nobody;
import io.quiesce.vxvm.steps.Handover.Over;
import io.quiesce.vxvm.steps.Handover.Wait;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HandoverTest {

    private static final LeavePlan TO_VX1 = Leaving.plan(List.of(), List.of(), "vx1");

    @Test
    void theMasterHandsItsRoleOnInAQuietCluster() {
        assertThat(Handover.of(TO_VX1, member("vx3", MASTER, "vx3.lab"), Optional.of(member("vx1", SLAVE, "vx3.lab"))))
                .isEqualTo(new Ask("vx1.lab"));
    }

    @Test
    void nobodyIsAskedWhileSomebodyLeaves() {
        assertThat(Handover.of(
                        TO_VX1, member("vx3", MASTER, "vx3.lab"), Optional.of(member("vx1", SLAVE, "vx3.lab", 1))))
                .isEqualTo(new Wait("vx3", "The cluster is reconfiguring, as vx1 says."));
    }

    @Test
    void itIsOverOnceNobodyTakesTheNodeForTheMaster() {
        assertThat(Handover.of(TO_VX1, member("vx3", SLAVE, "vx1.lab"), Optional.of(member("vx1", MASTER, "vx1.lab"))))
                .isEqualTo(new Over());
        assertThat(Handover.of(TO_VX1, member("vx3", SLAVE, "vx1.lab"), Optional.of(member("vx1", SLAVE, "vx3.lab"))))
                .isEqualTo(new Wait("vx1", "vx1 still names vx3.lab as the master."));
    }

    @Test
    void aNodeThatHasBecomeTheMasterSinceThePlanHandsTheRoleToNobody() {
        assertThat(Handover.of(Leaving.plan(), member("vx3", MASTER, "vx3.lab"), Optional.empty()))
                .isEqualTo(new Nobody());
        assertThat(Handover.of(Leaving.plan(), member("vx3", SLAVE, "vx1.lab"), Optional.empty()))
                .isEqualTo(new Over());
    }

    /** Below cluster protocol 100 the role cannot be handed on. */
    @Test
    void aMasterLeavesWithoutASuccessorOnlyWithConsent() {
        Finding consent = Finding.needsConsent("vx3", "Too old.").ofKind(LeaveFindings.LEAVES_AS_MASTER);
        Member master = member("vx3", MASTER, "vx3.lab");

        assertThat(Handover.asApproved(new SurveyedLeave(Leaving.plan(), List.of(consent)), master, Optional.empty()))
                .isEqualTo(new Over());
        assertThat(Handover.asApproved(new SurveyedLeave(Leaving.plan(), List.of()), master, Optional.empty()))
                .isEqualTo(new Nobody());
    }
}
