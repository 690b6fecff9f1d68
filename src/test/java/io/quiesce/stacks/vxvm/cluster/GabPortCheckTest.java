package io.quiesce.stacks.vxvm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GabPortCheckTest {

    private final Cvm cvm = Cvm.ofFour().left("vx2");

    @Test
    void warnsWhileVcsRunsOnANodeWithFencing() {
        cvm.node("vx2").ports.put("b", Set.of(2));

        assertThat(GabPortCheck.warning(cvm.member("vx2")))
                .contains(
                        "Do not reboot or power off vx2 by hand: its GAB ports are open (f, h), so another node may panic. Use vxvm-stop-node or vxvm-reboot-node.");
    }

    @Test
    void saysNothingWithoutFencingOrWhenAllIsClosed() {
        assertThat(GabPortCheck.warning(cvm.member("vx2"))).isEmpty();

        cvm.node("vx2").ports.put("b", Set.of(2));
        Set.of("f", "h").forEach(cvm.node("vx2").ports::remove);
        assertThat(GabPortCheck.warning(cvm.member("vx2"))).isEmpty();
    }
}
