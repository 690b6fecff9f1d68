package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.FAILOVER;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A plan that release 1.3.0 approved for a group with a program and a mount keeps its fingerprint and its commands. */
@Tag(Part.UPGRADE)
class MixedGroupsOfFormat6IT extends MixedGroupsLeft {

    @Test
    void anApprovedLeaveTakesTheGroupOfflineAsPlanned() {
        assertHasLeftAsApproved(continueApprovedLeave());
    }

    @Test
    void anApprovedRejoinSwitchesTheGroupBackAsPlanned() {
        assertHasRejoinedAsApproved(continueApprovedRejoin());
    }

    @Test
    void aNewRejoinTakesBackTheGroupThatWasSwitched() {
        Run rejoin = planRejoin();

        rejoin.approve();

        assertIsBackWithItsGroup(rejoin, FAILOVER, "vf-2");
    }
}
