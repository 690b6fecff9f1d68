package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_NOT_STOPPED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.MayStop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Lists and stops the virtual machines on the nodes of the approved plan, except on nodes that people skipped. */
@Component
public final class GuestsOfPlan {

    /** The name under which the counts of running guests are stored. */
    public static final String DRAIN = "virtual-machines";

    private final MayStop mayStop;
    private final EngineHost engineHost;

    GuestsOfPlan(MayStop mayStop, EngineHost engineHost) {
        this.mayStop = mayStop;
        this.engineHost = engineHost;
    }

    interface StopRequest {
        Reading<?> send(VirtualMachines libvirt, Target target, String machine);
    }

    public static RunningGuests read(Run run) {
        return read(run.approvedPlan(ShutdownPreflightResult.class).plan(), run);
    }

    static RunningGuests read(ShutdownPlan plan, Run run) {
        return RunningGuests.read(plan, leftOut(run)::contains, run);
    }

    private static Set<String> leftOut(Run run) {
        return run.participants().exemptFrom(RunPart.GUEST_STOP);
    }

    /** Asks the guests to shut down that run again after the drain. */
    public Outcome stopAgain(Run run, RunningGuests machines, String step) {
        return stop(run, machines, VirtualMachines::askToStop, step, "These nodes stay on.");
    }

    /** Notes which of the guests that were asked to stop are off now. */
    public static void noteStopped(Run run, ShutdownPlan plan, RunningGuests machines) {
        Set<String> skipped = leftOut(run);
        List<Target> read = RunningGuests.nodes(plan, skipped::contains);
        ChangesInEffect.recordStopped(
                run, guest -> read.contains(new Target(plan.cluster(), guest.node())) && machines.isOff(guest));
    }

    /**
     * Sends the request to each of these guests, except the one in which Quiesce runs. In a plan for one node, first
     * checks that the cluster can spare that node.
     */
    Outcome stop(Run run, RunningGuests all, StopRequest request, String step, String whatSkipMeans) {
        RunningGuests machines =
                all.without(guest -> guest.uuid().filter(engineHost::hasUuid).isPresent());
        if (!machines.equals(all)) {
            run.note("Quiesce does not stop the virtual machine in which it runs.");
        }
        if (run.approvedPlan(ShutdownPreflightResult.class).plan().coversOneNode()) {
            Optional<Outcome> refusal =
                    mayStop.ask(run, step, machines.running().keySet());
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        ChangesInEffect.recordStopRequests(run, machines.asPlanned());
        Map<Target, String> problems = new TreeMap<>(machines.notRead());
        VirtualMachines libvirt = new VirtualMachines(run.runner());
        run.nodes(machines.running().keySet())
                .ifAny()
                .ask(target -> stopOn(target, machines, libvirt, request))
                .forEach((target, problem) -> problem.ifPresent(text -> problems.put(target, text)));
        return problems.isEmpty()
                ? Outcome.done()
                : Outcome.transientFailure(Failures.onNodes(GUESTS_NOT_STOPPED, step, problems, whatSkipMeans)
                        .withSilent(machines.silentNodes()));
    }

    /**
     * Sends the request to the node's guests, and returns the last error. Only a missing answer counts as an error. If
     * a request is refused or ignored, the later polls show that the guest still runs.
     */
    private static Optional<String> stopOn(
            Target target, RunningGuests machines, VirtualMachines libvirt, StopRequest request) {
        Optional<String> problem = Optional.empty();
        for (VirtualMachine machine : machines.running().getOrDefault(target, List.of())) {
            if (request.send(libvirt, target, machine.name()) instanceof Reading.NotRead<?> failed) {
                problem = Optional.of(machine.name() + ": " + failed.why());
            }
        }
        return problem;
    }
}
