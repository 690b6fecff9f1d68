package io.quiesce.stacks.vxvm.steps.leave;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureAssert;
import io.quiesce.stacks.vxvm.cluster.Fixtures.Cvm;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.steps.support.StepFailureReason;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RebootVetoTest {

    private final Cvm cvm = Cvm.ofFour().left("vx2");

    RebootVetoTest() {
        cvm.nodes.values().forEach(node -> node.ports.keySet().retainAll(Set.of("a")));
    }

    private Optional<Failure> veto(String node) {
        return RebootVeto.check(new Target("vx", node), cvm.look(node));
    }

    @Test
    void letsANodeGoThatHasOnlyThePortsOfGabFencingAndOdm() {
        Set.of("b", "d").forEach(port -> cvm.node("vx2").ports.put(port, Set.of(2)));

        assertThat(veto("vx2")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"f", "h", "u", "v", "w"})
    void refusesAnOpenPortEvenWithoutFencing(String port) {
        cvm.node("vx2").ports.put(port, Set.of(2));

        FailureAssert.assertThatFailure(veto("vx2").orElseThrow()).hasReason(VxvmFailureReason.GAB_PORTS_OPEN);
    }

    @Test
    void refusesAMemberAndANodeThatCannotBeRead() {
        cvm.silent.add("vx2");

        FailureAssert.assertThatFailure(veto("vx3").orElseThrow()).hasReason(VxvmFailureReason.STILL_MEMBER);
        FailureAssert.assertThatFailure(veto("vx2").orElseThrow()).hasReason(StepFailureReason.NO_ANSWER);
    }
}
