package io.quiesce.run.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lease.Controllers.StoredNodeIdentity;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ControllersTest {

    private static final ProvedController WITH_IT = new ProvedController("https://bmc1", "0011");

    private final Controllers controllers = empty();

    Controllers empty() {
        return new ControllersInMemory().controllers();
    }

    private StoredNodeIdentity known() {
        assertThat(controllers.all()).hasSize(1);
        return controllers.all().get(0);
    }

    @Test
    void keepsWhatProvesAControllerWhileTheNodeIsSilent() {
        controllers.answered("ovs", "m1", "m1:22", "id-1", "aa");
        controllers.changed("ovs", "m1", WITH_IT);

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-1", "aa", WITH_IT));
    }

    @Test
    void anotherMachineLosesTheProof() {
        controllers.answered("ovs", "m1", "m1:22", "id-1", "aa");
        controllers.changed("ovs", "m1", WITH_IT);

        controllers.answered("ovs", "m1", "m1:22", "id-2", "");

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-2", "", ProvedController.NONE));
    }

    @Test
    void aMachineThatDoesNotShowItsUuidThisTimeStillHasIt() {
        controllers.answered("ovs", "m1", "m1:22", "id-1", "aa");
        controllers.changed("ovs", "m1", WITH_IT);

        controllers.answered("ovs", "m1", "m1:22", "id-1", "");

        assertThat(known()).isEqualTo(new StoredNodeIdentity("ovs", "m1", "m1:22", "id-1", "aa", WITH_IT));
    }

    @Test
    void aProofCanBeTakenBack() {
        controllers.answered("ovs", "m1", "m1:22", "id-1", "aa");
        controllers.changed("ovs", "m1", WITH_IT);

        controllers.changed("ovs", "m1", ProvedController.NONE);

        assertThat(known().changed()).isEqualTo(ProvedController.NONE);
    }

    @Test
    void storesNoProofForANodeThatNeverAnswered() {
        controllers.changed("ovs", "m1", WITH_IT);

        assertThat(controllers.all()).isEmpty();
    }

    @Test
    void keepsTheLastLookOfEachRun() {
        controllers.keepBefore("run 1", Map.of("m1", "ON", "m2", "OFF"));
        controllers.keepBefore("run 2", Map.of("m1", "OFF"));
        controllers.keepBefore("run 1", Map.of("m1", "UNCLEAR"));

        assertThat(controllers.before("run 1")).isEqualTo(Map.of("m1", "UNCLEAR"));
        controllers.keepBefore("run 1", Map.of());
        assertThat(controllers.before("run 1")).isEmpty();
        assertThat(controllers.before("run 2")).isEqualTo(Map.of("m1", "OFF"));
    }

    /** Neither the inventory nor a host limits these texts to the width of their columns. */
    @Test
    void anAddressOfAnyLengthIsKept() {
        ProvedController far = new ProvedController("h".repeat(300), "");
        controllers.answered("ovs", "m1", "m1:22", "i".repeat(300), "");
        controllers.changed("ovs", "m1", far);
        controllers.answered("ovs", "m1", "m1:22", "i".repeat(300), "");

        assertThat(known().changed()).isEqualTo(far);
    }
}
