package io.quiesce.openvstorage.steps;

import io.quiesce.lease.NodeMachine;
import io.quiesce.openvstorage.Survey;
import io.quiesce.plan.Finding;
import io.quiesce.steps.HostTools;
import io.quiesce.steps.OwnControllers;
import io.quiesce.steps.SameMachines;
import io.quiesce.work.Assignment;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/** Adds findings to a survey about the identity of the hosts, their power controllers and missing tools. */
@Component
final class EnvironmentHostFindings {

    private final SameMachines machines;
    private final OwnControllers controllers;
    private final HostTools tools;

    EnvironmentHostFindings(SameMachines machines, OwnControllers controllers, HostTools tools) {
        this.machines = machines;
        this.controllers = controllers;
        this.tools = tools;
    }

    List<Finding> addTo(List<Finding> findings, Survey survey, Assignment assignment) {
        List<NodeMachine> identities = new ArrayList<>();
        survey.facts()
                .forEach((target, facts) -> identities.add(
                        new NodeMachine(target.node(), facts.machineId().orElse(""), facts.hostname())));
        List<Finding> all = new ArrayList<>(findings);
        all.addAll(machines.look(assignment.rootId(), survey.cluster().name(), identities));
        all.addAll(controllers.beforeShutdown(survey.cluster().name(), assignment.runner()));
        all.addAll(tools.lacking(survey.facts().keySet(), assignment.runner()));
        return all.stream().sorted().toList();
    }
}
