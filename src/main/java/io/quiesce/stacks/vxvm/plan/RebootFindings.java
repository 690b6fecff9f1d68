package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the findings of a leave into those of a stop or a reboot, which closes the GAB ports itself. Pure. */
public final class RebootFindings {

    private static final Set<String> ONLY_OF_A_LEAVE = Set.of(
            LeaveCode.GAB_PORTS_STAY_OPEN.id(),
            VcsCode.ENGINE_SHUTDOWN_PROMPTS.id(),
            VcsCode.ENGINE_SHUTDOWN_REFUSES.id());

    private RebootFindings() {}

    /**
     * Returns those of a reboot, the most severe first.
     *
     * @param hasLeft whether an earlier run has taken the node out of the cluster, and this one finishes its reboot
     */
    public static List<Finding> find(Cluster cluster, LeaveReadings preflight, LeavePlan plan, boolean hasLeft) {
        Stream<Finding> ofJoin = JoinFindings.find(cluster, preflight.node(), preflight.readings(), true).stream()
                .filter(finding -> hasLeft && finding.severity() == FindingSeverity.BLOCKS);
        return Stream.concat(ofStop(cluster, preflight, plan, hasLeft).stream().map(RebootFindings::forReboot), ofJoin)
                .sorted()
                .distinct()
                .toList();
    }

    /** Returns those of a stop, the most severe first. */
    public static List<Finding> ofStop(Cluster cluster, LeaveReadings preflight, LeavePlan plan, boolean hasLeft) {
        Optional<Finding> engine = preflight
                .leaving()
                .asOptional()
                .flatMap(Member::vcs)
                .filter(vcs -> !vcs.allowsLocalStop())
                .map(vcs -> Finding.blocks(cluster.name(), VcsCode.ENGINE_MAY_NOT_STOP, vcs.engineShutdown()));
        Stream<Finding> ofLeave = (hasLeft
                        ? LeaveFindings.afterLeave(cluster, preflight, plan)
                        : LeaveFindings.find(cluster, preflight, plan))
                .stream().filter(finding -> !ONLY_OF_A_LEAVE.contains(finding.code()));
        return Stream.concat(engine.stream(), ofLeave).sorted().toList();
    }

    /** Turns the warning about a frozen system into a blocker. Such a system can leave, but could not rejoin. */
    private static Finding forReboot(Finding finding) {
        return VcsCode.SYSTEM_FROZEN.id().equals(finding.code())
                ? Finding.blocks(finding.subject(), VcsCode.SYSTEM_FROZEN)
                : finding;
    }
}
