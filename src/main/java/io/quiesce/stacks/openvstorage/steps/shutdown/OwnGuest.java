package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.machines.EngineHost;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Detects that Quiesce runs in a guest that a plan would stop. */
@Component
record OwnGuest(EngineHost engineHost) {

    /**
     * Adds a finding if the plan would stop the guest in which Quiesce runs. The finding blocks the plan. On battery
     * under the policy {@code go-on}, it is only a warning.
     */
    List<Finding> addTo(List<Finding> findings, Run run, PreflightReadings preflight, ShutdownPlan plan) {
        Stream<Finding> own = plan.machines().stream()
                .map(MachineToStop::node)
                .distinct()
                .flatMap(node -> preflight.machinesToStop(new Target(plan.cluster(), node)).stream()
                        .filter(guest ->
                                guest.uuid().filter(engineHost::hasUuid).isPresent())
                        .map(guest -> run.power().hasGoOnPolicy()
                                ? Finding.needsConsent(node, ShutdownCode.VM_STAYS_ON, guest.name())
                                : Finding.blocks(node, ShutdownCode.VM_RUNS_QUIESCE, guest.name())));
        return Stream.concat(findings.stream(), own).sorted().toList();
    }
}
