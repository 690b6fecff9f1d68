package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.applications.RestartedApplications;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunValues;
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
        owes = "waitUntilHostsAreOff")
@Component
public final class ShutDownHosts implements Step {

    private static final String SKIPPING = "These nodes are not shut down. The run continues with the rest.";

    /** The name under which the step stores the hosts that its plan keeps on. No variable can have this name. */
    public static final String KEPT_ON = "hosts kept on";

    private final PlanCheck plans;
    private final ChosenNodes nodes;
    private final NodeMachines machines;
    private final RunValues records;
    private final List<StackSupport> stacks;
    private final BmcVerifier bmcs;
    private final HostShutdownRequest request;
    private final RestartedApplications restartedApplications;
    private final MayStop mayStop;
    private final Participants participants;

    ShutDownHosts(
            PlanCheck plans,
            ChosenNodes nodes,
            NodeMachines machines,
            RunValues records,
            List<StackSupport> stacks,
            BmcVerifier bmcs,
            HostShutdownRequest request,
            RestartedApplications restartedApplications,
            MayStop mayStop,
            Participants participants) {
        this.plans = plans;
        this.nodes = nodes;
        this.machines = machines;
        this.records = records;
        this.stacks = stacks;
        this.bmcs = bmcs;
        this.request = request;
        this.restartedApplications = restartedApplications;
        this.mayStop = mayStop;
        this.participants = participants;
    }

    @Override
    public Outcome run(StepContext context) {
        plans.requireApproved(context.runId());
        Set<String> keptOn = participants.forRun(context.runId()).absentFor(Absence.KEPT_ON);
        if (!keptOn.isEmpty()) {
            records.save(context.runId(), KEPT_ON, List.copyOf(keptOn));
        }
        Set<String> off = records.off(context.runId());
        List<Target> going = nodes.takingPartIn(RunPart.SHUTDOWN, context).stream()
                .filter(target -> !off.contains(target.node()))
                .toList();
        if (going.isEmpty()) {
            return Outcome.done();
        }
        Optional<Failure> unmetPrecondition = stacks.stream()
                .flatMap(stack -> stack.checkPowerOffPreconditions(context, going).stream())
                .findFirst();
        if (unmetPrecondition.isPresent()) {
            // skipping this failure leaves the nodes on; it does not waive the precondition
            return Outcome.transientFailure(unmetPrecondition
                    .get()
                    .withStepAndObjects(name(), going.stream().map(Target::node).toList()));
        }
        Optional<Outcome> halting = restartedApplications.stopBeforePowerOff(context, name(), going);
        List<Target> free = halting.isPresent() ? restartedApplications.findIdleHosts(context, going) : going;
        Outcome sent = free.isEmpty() ? Outcome.done() : shutDown(context, free);
        return sent instanceof Outcome.Again ? sent : halting.orElse(sent);
    }

    private Outcome shutDown(StepContext context, List<Target> going) {
        Optional<Outcome> refusal =
                mayStop.awaitDrain(context, name(), going).or(() -> mayStop.ask(context, name(), going));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        plans.requirePlanned(context, SharedSteps.SHUT_DOWN_HOSTS);
        bmcs.beforeChange(context.runId(), going, context.runner());
        return request.send(context, name(), machineIds(context.runId(), going), SKIPPING);
    }

    private Map<Target, String> machineIds(String runId, List<Target> targets) {
        Map<String, NodeMachine> approved = machines.findApproved(runId);
        Map<Target, String> ids = new TreeMap<>();
        for (Target target : targets) {
            NodeMachine machine = approved.get(target.node());
            ids.put(target, machine == null ? "" : machine.id());
        }
        return ids;
    }
}
