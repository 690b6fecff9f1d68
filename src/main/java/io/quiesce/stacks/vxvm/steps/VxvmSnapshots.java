package io.quiesce.stacks.vxvm.steps;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.Stack;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.ServicesOfMembers;
import io.quiesce.stacks.vxvm.plan.StorageResults;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.steps.finalcheck.StackSnapshots;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Adds members, service groups, cluster mounts and the state of the shared storage to the final check. */
@Component
record VxvmSnapshots(UndoneChanges undone, NodeChanges changes) implements StackSnapshots {

    private static final List<String> OUTAGES =
            List.of(VcsCode.NOBODY_TAKES_OVER.id(), VcsCode.OFFLINE_AS_ASKED.id(), VcsCode.STOPPED_FOR_CHILDREN.id());

    @Override
    public Stack stack() {
        return Vxvm.STACK;
    }

    @Override
    public Snapshot take(Run run, List<String> answering) {
        String cluster = run.cluster().name();
        ClusterMembers probe = new ClusterMembers(run);
        Map<String, Reading<Member>> readings = probe.probeStorage(cluster, answering);
        undone.close(run, readings);
        LeaveChanges.followVisitors(run);
        return new ServicesOfMembers(readings, probe.clusterMounts(cluster, answering))
                .toSnapshot(new StorageResults(cluster, readings, CheckMembers.ASSESS_RECOVERY));
    }

    /**
     * Tells the final check which service groups are offline on purpose. After a reboot there are none, because it
     * restores all groups that it takes offline.
     */
    @Override
    public Intent intent(Run run, RunPurpose purpose, List<Finding> findings, Snapshot after) {
        Set<String> groups = new HashSet<>();
        if (purpose == RunPurpose.TAKE_OUT) {
            findings.stream()
                    .filter(finding -> OUTAGES.stream().anyMatch(code -> code.equals(finding.code())))
                    .forEach(finding -> groups.add(finding.subject()));
        } else if (purpose == RunPurpose.BRING_BACK) {
            // the leave of a node that this run does not bring back has taken these offline
            Cluster cluster = run.cluster();
            String own = run.lock().settings().get(NodeSelector.NODE);
            cluster.nodeNames().stream()
                    .filter(node -> own == null ? run.participants().leftOut().contains(node) : !node.equals(own))
                    .flatMap(node -> changes.findPending(cluster.name(), node).stream())
                    .flatMap(leave -> leave.record().groups().stream())
                    .filter(move -> move.to().isEmpty())
                    .forEach(move -> groups.add(move.group()));
        }
        return new Intent(Set.of(), groups, Set.of());
    }
}
