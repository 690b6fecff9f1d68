package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.RestartedApplications;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Shut down hosts without waiting",
        keywords = {"power off"},
        internal = true,
        text = "Sends a shutdown to the chosen nodes, after verifying that each is the host in the approved plan. An"
                + " Open vStorage or VxVM node is shut down only when none of its data is at risk.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        owes = "waitUntilHostsAreOff",
        skipMeans = Absence.SKIPPED_AT_SHUTDOWN)
@Component
public final class ShutDownHosts implements Step {

    private static final String SKIPPING = "These nodes are not shut down. The run continues with the rest.";

    private final NodeMachines machines;
    private final List<StackSupport> stacks;
    private final BmcVerifier bmcs;
    private final HostShutdownRequest request;
    private final RestartedApplications restartedApplications;
    private final MayStop mayStop;

    ShutDownHosts(
            NodeMachines machines,
            List<StackSupport> stacks,
            BmcVerifier bmcs,
            HostShutdownRequest request,
            RestartedApplications restartedApplications,
            MayStop mayStop) {
        this.machines = machines;
        this.stacks = stacks;
        this.bmcs = bmcs;
        this.request = request;
        this.restartedApplications = restartedApplications;
        this.mayStop = mayStop;
    }

    @Override
    public Outcome run(Run run) {
        run.approvedPlan();
        Set<String> keptOn = run.participants().absentFor(Absence.KEPT_ON);
        run.memory().add(NodeMemos.KEPT_ON, keptOn);
        List<String> off = run.memory().get(NodeMemos.OFF);
        List<Target> going = ChosenNodes.takingPartIn(RunPart.SHUTDOWN, run).stream()
                .filter(target -> !off.contains(target.node()))
                .toList();
        if (going.isEmpty()) {
            return Outcome.done();
        }
        Optional<Failure> unmetPrecondition = stacks.stream()
                .flatMap(stack -> stack.checkPowerOffPreconditions(run, going).stream())
                .findFirst();
        if (unmetPrecondition.isPresent()) {
            // skipping this failure leaves the nodes on; it does not waive the precondition
            return Outcome.transientFailure(unmetPrecondition.get().withStepAndObjects(name(), Target.names(going)));
        }
        Optional<Outcome> halting = restartedApplications.stopBeforePowerOff(run, name(), going);
        List<Target> free = halting.isPresent() ? restartedApplications.findIdleHosts(run, going) : going;
        Outcome sent = free.isEmpty() ? Outcome.done() : shutDown(run, free);
        return sent instanceof Outcome.Again ? sent : halting.orElse(sent);
    }

    private Outcome shutDown(Run run, List<Target> going) {
        Optional<Outcome> refusal = mayStop.awaitDrain(run, name(), going).or(() -> mayStop.ask(run, name(), going));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        run.requirePlanned(SharedSteps.SHUT_DOWN_HOSTS);
        bmcs.beforeChange(run, going);
        return request.send(run, name(), machineIds(run, going), SKIPPING);
    }

    private Map<Target, String> machineIds(Run run, List<Target> targets) {
        Map<String, NodeMachine> approved = machines.findApproved(run.id());
        Map<Target, String> ids = new TreeMap<>();
        for (Target target : targets) {
            NodeMachine machine = approved.get(target.node());
            ids.put(target, machine == null ? "" : machine.id());
        }
        return ids;
    }
}
