package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.PastShutdown;
import io.quiesce.stacks.openvstorage.plan.PresenceBeforeRestart;
import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.plan.RestartFindings;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.shutdown.OutstandingOfShutdown;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.LastShutdown;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import io.quiesce.steps.support.PresenceProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Run pre-flight checks for restart",
        keywords = {"survey", "plan"},
        text = "Checks which nodes are on and off without changing anything, and makes the plan from the record of"
                + " the last shutdown.",
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "masterCount", text = "how many masters the plan has"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record SurveyBeforeRestart(
        LastShutdown lastShutdown,
        PresenceProbe presenceProbe,
        BmcVerifier bmcs,
        NewPlans plans,
        HostCheck hosts,
        OutstandingOfShutdown outstanding,
        ChangesInEffect changes,
        EarlierRuns earlier)
        implements PreflightStep {

    @Override
    public Class<RestartPreflightResult> planType() {
        return RestartPreflightResult.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return RunPurpose.BRING_BACK;
    }

    @Override
    public Outcome run(Run run) {
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        Map<String, PresenceBeforeRestart> states = new TreeMap<>();
        List<String> answering = new ArrayList<>();
        presenceProbe.ask(OpenVStorage.targets(cluster), run.runner()).forEach((target, seen) -> {
            states.put(target.node(), new PresenceBeforeRestart(seen.presence(), seen.state()));
            if (seen.answers()) {
                answering.add(target.node());
            }
        });
        Optional<PastShutdown> before = lastShutdown.find(cluster.name());
        Participants taking = run.participants();
        Set<String> staysOff = taking.leftAloneByRestart(downAtShutdown(cluster, before, states));
        RestartPlan recorded = RestartPlan.of(
                cluster,
                before,
                staysOff,
                before.map(shutdown -> earlier.findReturningVolumes(cluster, shutdown, staysOff))
                        .orElse(Set.of()));
        List<MachineToStart> stopped = changes.stoppedGuests(cluster.name()).stream()
                .filter(guest -> cluster.node(guest.node()).isPresent()
                        && !recorded.leftAlone().contains(guest.node()))
                .toList();
        List<MachineToStop> ofOpenStack = earlier.findOfOpenStack(recorded.withGuests(stopped));
        RestartPlan plan = recorded.withGuests(stopped)
                .withoutGuests(ofOpenStack.stream().map(MachineToStop::toStart).toList())
                .withUnflushed(outstanding.stillUnflushed(cluster.name(), before.map(PastShutdown::run)))
                .withVolumesOfNodesLeftAlone(earlier.findFlushedOwners(cluster));
        List<Finding> findings = new ArrayList<>(
                RestartFindings.find(cluster, plan, before, lastShutdown.describeLastRestart(cluster.name()), states));
        lastShutdown
                .findWhole(cluster.name())
                .ifPresent(whole -> findings.addAll(RestartFindings.findLateNodes(plan, whole, before, states)));
        taking.leftOut().stream()
                .filter(name -> answering.contains(name) || cluster.node(name).isEmpty())
                .forEach(name -> findings.add(Finding.blocks(name, RestartCode.CANNOT_BE_LEFT_OUT)));
        findings.addAll(CopyCode.findOfOpenStack(ofOpenStack));
        findings.addAll(earlier.describeUnfinishedShutdown(lock));
        findings.addAll(earlier.findSecondCopies(run, plan, answering));
        findings.addAll(bmcs.beforeRestart(cluster.name(), run.runner()));
        RestartPreflightResult preflightResult =
                new RestartPreflightResult(plan, hosts.addTo(findings, run, answering, List.of()));
        ShownPlan shown = plans.save(
                run.id(), preflightResult, this, RestartWording.view(lock, cluster, preflightResult, before, states));
        return Outcome.done(
                Map.of("planHash", shown.hash(), "masterCount", plan.masters().size()),
                Map.of("planView", shown.view()));
    }

    /** Omits backend nodes: they are started in any case, because everything else depends on them. */
    private static Map<String, NodePresence> downAtShutdown(
            Cluster cluster, Optional<PastShutdown> before, Map<String, PresenceBeforeRestart> states) {
        List<String> down = OpenVStorage.storageNodes(cluster).stream()
                .filter(node ->
                        before.filter(shutdown -> shutdown.foundDown(node)).isPresent())
                .toList();
        return states.entrySet().stream()
                .filter(node -> down.contains(node.getKey()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, node -> node.getValue().presence()));
    }
}
