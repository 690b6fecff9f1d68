package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.BmcIdentities.StoredNodeIdentity;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BmcIdentitiesTest {

    private static final VerifiedBmc WITH_IT = new VerifiedBmc("https://bmc1", "0011");

    private final BmcIdentities bmcs = empty();

    BmcIdentities empty() {
        return new BmcsInMemory().controllers();
    }

    private StoredNodeIdentity known() {
        assertThat(bmcs.findAll()).hasSize(1);
        return bmcs.findAll().get(0);
    }

    @Test
    void keepsWhatProvesAControllerWhileTheNodeIsSilent() {
        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-1", "aa");
        bmcs.saveProof("ovs", "m1", WITH_IT);

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-1", "aa", WITH_IT));
    }

    @Test
    void anotherMachineLosesTheProof() {
        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-1", "aa");
        bmcs.saveProof("ovs", "m1", WITH_IT);

        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-2", "");

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-2", "", VerifiedBmc.NONE));
    }

    @Test
    void aMachineThatDoesNotShowItsUuidThisTimeStillHasIt() {
        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-1", "aa");
        bmcs.saveProof("ovs", "m1", WITH_IT);

        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-1", "");

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-1", "aa", WITH_IT));
    }

    @Test
    void aProofCanBeTakenBack() {
        bmcs.saveIdentity("ovs", "m1", "m1:22", "id-1", "aa");
        bmcs.saveProof("ovs", "m1", WITH_IT);

        bmcs.saveProof("ovs", "m1", VerifiedBmc.NONE);

        assertThat(known().changed()).isEqualTo(VerifiedBmc.NONE);
    }

    @Test
    void storesNoProofForANodeThatNeverAnswered() {
        bmcs.saveProof("ovs", "m1", WITH_IT);

        assertThat(bmcs.findAll()).isEmpty();
    }

    @Test
    void keepsTheLastLookOfEachRun() {
        bmcs.savePowerBefore("run 1", Map.of("m1", "ON", "m2", "OFF"));
        bmcs.savePowerBefore("run 2", Map.of("m1", "OFF"));
        bmcs.savePowerBefore("run 1", Map.of("m1", "UNCLEAR"));

        assertThat(bmcs.findPowerBefore("run 1")).isEqualTo(Map.of("m1", "UNCLEAR"));
        bmcs.savePowerBefore("run 1", Map.of());
        assertThat(bmcs.findPowerBefore("run 1")).isEmpty();
        assertThat(bmcs.findPowerBefore("run 2")).isEqualTo(Map.of("m1", "OFF"));
    }

    /** Neither the inventory nor a host limits these texts to the width of their columns. */
    @Test
    void anAddressOfAnyLengthIsKept() {
        VerifiedBmc far = new VerifiedBmc("h".repeat(300), "");
        bmcs.saveIdentity("ovs", "m1", "m1:22", "i".repeat(300), "");
        bmcs.saveProof("ovs", "m1", far);
        bmcs.saveIdentity("ovs", "m1", "m1:22", "i".repeat(300), "");

        assertThat(known().changed()).isEqualTo(far);
    }
}
