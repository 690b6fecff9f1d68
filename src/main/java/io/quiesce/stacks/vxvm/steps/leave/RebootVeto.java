package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.GAB_PORTS_OPEN;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.STILL_MEMBER;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.steps.support.Failures;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides from a fresh probe whether a node may be patched, rebooted or powered off. The record of the leave is not enough: a
 * diagram may lack {@link CloseGabPorts}, and a patch may start VCS again. Pure.
 */
public final class RebootVeto {

    private RebootVeto() {}

    /** Returns empty only if the node is out of its cluster and has closed its GAB ports. */
    public static Optional<Failure> check(Target target, Reading<Member> reading) {
        if (reading instanceof Reading.NotRead<Member> silent) {
            return veto(NO_ANSWER, target, "cannot verify that its GAB ports are closed: " + silent.why());
        }
        Member node = reading.orElseThrow();
        if (node.membership().state() != MembershipState.OUT) {
            return veto(
                    STILL_MEMBER,
                    target,
                    "it is %s, and may hold shared volumes open"
                            .formatted(node.membership().stateText()));
        }
        List<String> open = GabPortCheck.openPorts(node);
        return open.isEmpty()
                ? Optional.empty()
                : veto(
                        GAB_PORTS_OPEN,
                        target,
                        "its GAB ports are not all closed (open: %s), so another node may panic. If it has booted meanwhile, skip this: a reboot then brings it back"
                                .formatted(String.join(", ", open)));
    }

    private static Optional<Failure> veto(FailureReason reason, Target target, String why) {
        return Optional.of(Failures.onNodes(reason, "Reboot hosts", Map.of(target, why), "The node stays up."));
    }
}
