package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of the pre-flight checks before the restart of a whole cluster.
 *
 * @param joins one for each node. What a node that is off cannot tell is taken from the plan of the shutdown, or empty
 * @param members those of the nodes that have joined already
 * @param taken what the run puts back on the nodes
 * @param ranBefore the service groups that the shutdown found running; empty without a shutdown
 */
public record ClusterRestart(
        String cluster,
        List<RejoinPlan> joins,
        List<String> members,
        List<LeaveRecord> taken,
        List<String> ranBefore,
        List<Finding> findings)
        implements PreflightResult {

    public ClusterRestart {
        joins = List.copyOf(joins);
        members = List.copyOf(members);
        taken = List.copyOf(taken);
        ranBefore = List.copyOf(ranBefore);
        findings = List.copyOf(findings);
    }

    @Override
    public String hash() {
        return new Canonical("quiesce vxvm restart plan 1")
                .add(cluster)
                .list("joins", joins.stream().map(RejoinPlan::hash).toList())
                .list("members", members)
                .sha256();
    }

    @Override
    public List<PlannedAction> actions() {
        return actions(List.of());
    }

    List<PlannedAction> actions(List<Application> applications) {
        String all = joins.stream().map(RejoinPlan::node).collect(Collectors.joining(", "));
        List<RejoinPlan> joining =
                joins.stream().filter(plan -> !members.contains(plan.node())).toList();
        boolean mayHaveVcs = joins.stream().anyMatch(plan -> plan.actor() != Actor.NONE);
        List<PlannedAction> actions = new ArrayList<>();
        actions.add(LeaveActions.waiting(all, "wait until GAB has seeded, and any I/O fencing has started")
                .doneBy("formCluster"));
        if (mayHaveVcs && !joining.isEmpty()) {
            actions.add(new PlannedAction(
                            joining.stream().map(RejoinPlan::node).collect(Collectors.joining(", ")),
                            "start VCS, which brings online what its AutoStartLists name")
                    .withCommand(() -> Clustering.START_VCS));
        }
        joining.forEach(plan -> actions.add(plan.joinAction()));
        if (mayHaveVcs) {
            actions.add(LeaveActions.waiting(all, "wait until no service group is starting")
                    .doneBy("sampleServiceGroups"));
        }
        actions.addAll(ReturnActions.list(
                joins.stream()
                        .map(plan ->
                                new NodeToRestore(plan.target(), plan.host(), LeaveRecord.ofNode(plan.node(), taken)))
                        .toList(),
                applications,
                GroupSequence::returning));
        actions.add(ReturnActions.awaitingRecovery(all));
        return actions;
    }

    /** Returns a sentence about the groups that run nowhere, and one about those that did not run before. */
    public List<String> describeOtherGroups(Vcs vcs) {
        Map<Boolean, List<String>> byRunning = vcs.groups().stream()
                .filter(group -> !group.isCvm())
                .collect(Collectors.partitioningBy(
                        group -> !group.activeSystems().isEmpty(),
                        Collectors.mapping(ServiceGroup::name, Collectors.toList())));
        List<String> down = byRunning.getOrDefault(false, List.of());
        List<String> added = byRunning.getOrDefault(true, List.of()).stream()
                .filter(name -> !ranBefore.isEmpty() && !ranBefore.contains(name))
                .toList();
        List<String> sentences = new ArrayList<>();
        if (!down.isEmpty()) {
            sentences.add("These service groups run nowhere: %s.".formatted(Naming.all(down)));
        }
        if (!added.isEmpty()) {
            sentences.add("These service groups run now, but were offline before the shutdown: %s."
                    .formatted(Naming.all(added)));
        }
        return sentences;
    }
}
