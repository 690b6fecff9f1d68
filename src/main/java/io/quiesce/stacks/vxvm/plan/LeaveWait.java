package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Witness;
import io.quiesce.stacks.vxvm.vcs.CvmSentences;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells the operator why a leave has not finished. */
public final class LeaveWait {

    private LeaveWait() {}

    public static String explanation(
            LeavePlan plan,
            Reading<Member> node,
            Reading<VolumeUsage> volumeUsage,
            Map<String, Reading<Member>> survivors) {
        Set<String> reasons = new LinkedHashSet<>();
        addOpenVolumes(volumeUsage, reasons);
        List<Witness> witnesses = new ArrayList<>();
        if (node instanceof NotRead<Member> failed) {
            reasons.add("the node does not answer: " + failed.why());
        }
        node.asOptional().ifPresent(member -> witnesses.add(new Witness(plan.node(), member)));
        Member.answeredAmong(survivors).forEach((name, member) -> witnesses.add(new Witness(name, member)));
        for (Witness witness : witnesses) {
            reconfiguration(plan, witness).ifPresent(reasons::add);
            witness.view().vcs().ifPresent(vcs -> addVcsTroubles(plan, vcs, reasons));
            for (RecoveryTask task : witness.view().tasks()) {
                reasons.add("a volume task is running on %s: %s".formatted(witness.name(), task.description()));
            }
        }
        return reasons.isEmpty()
                ? "The cause of the delay is unknown: no shared volume is open on the node, and no other operation is running."
                : "The leave is waiting: " + String.join("; ", reasons) + ".";
    }

    /** Adds each open volume and its holders, as in {@code dg1/vol1 is open (process pid 42 (dd, user root))}. */
    private static void addOpenVolumes(Reading<VolumeUsage> volumeUsage, Set<String> reasons) {
        if (volumeUsage instanceof NotRead<VolumeUsage> failed) {
            reasons.add("cannot list the open shared volumes on the node: " + failed.why());
            return;
        }
        VolumeUsage volumes = volumeUsage.orElseThrow();
        List<String> open = volumes.open().stream()
                .map(volume -> volume.key() + " is open (" + volumes.holdersText(volume.key()) + ")")
                .sorted()
                .toList();
        if (!open.isEmpty()) {
            reasons.add(CvmSentences.firstFew(open));
        }
    }

    /** Describes a reconfiguration other than this leave, if the witness sees one. */
    private static Optional<String> reconfiguration(LeavePlan plan, Witness witness) {
        boolean onlyThisLeave = witness.seesLeaving(plan.host())
                && witness.view().membership().leavers().size() == 1
                && witness.view().membership().joiners().isEmpty();
        return onlyThisLeave ? Optional.empty() : witness.describeReconfiguration();
    }

    private static void addVcsTroubles(LeavePlan plan, Vcs vcs, Set<String> reasons) {
        vcs.troubles().forEach(trouble -> reasons.add(trouble.clause()));
        vcs.group(plan.cvmGroup())
                .filter(ServiceGroup::frozen)
                .ifPresent(group -> reasons.add("the group " + group.name() + " is frozen"));
    }
}
