package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.lease.NodeMachine;
import io.quiesce.plan.Finding;
import io.quiesce.steps.HostTools;
import io.quiesce.steps.SameMachines;
import io.quiesce.vxvm.Member;
import io.quiesce.work.Assignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.springframework.stereotype.Component;

/** Adds findings about each probed machine's identity and missing tools. VxVM identifies machines by name only. */
@Component
final class MemberMachineFindings {

    private final SameMachines machines;
    private final HostTools tools;

    MemberMachineFindings(SameMachines machines, HostTools tools) {
        this.machines = machines;
        this.tools = tools;
    }

    List<Finding> addedTo(
            List<Finding> findings, Assignment assignment, String cluster, Collection<Reading<Member>> looks) {
        List<NodeMachine> answering = looks.stream()
                .flatMap(look -> look.asOptional().stream())
                .map(member -> new NodeMachine(member.node(), "", member.host()))
                .toList();
        List<Finding> all = new ArrayList<>(findings);
        all.addAll(machines.look(assignment.rootId(), cluster, answering));
        List<Target> targets = answering.stream()
                .map(machine -> new Target(cluster, machine.node()))
                .toList();
        all.addAll(tools.lacking(targets, assignment.runner()));
        return all.stream().sorted().toList();
    }
}
