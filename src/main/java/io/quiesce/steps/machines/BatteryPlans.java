package io.quiesce.steps.machines;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.lease.Battery;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.openchanges.OpenChangeProbe;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** What a power failure changes about the plan of its shutdown, and about the next plan. Thread-safe. */
@Component
public final class BatteryPlans {

    private final Battery battery;
    private final Leases leases;
    private final Plans plans;
    private final SeriesStore series;
    private final PresenceProbe presence;
    private final OpenChangeProbe openChanges;

    BatteryPlans(
            Battery battery,
            Leases leases,
            Plans plans,
            SeriesStore series,
            PresenceProbe presence,
            OpenChangeProbe openChanges) {
        this.battery = battery;
        this.leases = leases;
        this.plans = plans;
        this.series = series;
        this.presence = presence;
        this.openChanges = openChanges;
    }

    /**
     * With go-on, leaves out the nodes that do not answer or are still being patched, unless that would be all of them.
     * Call it before the pre-flight checks read what is left out.
     */
    public void leaveOutAbsent(StepContext context) {
        if (!battery.leavesOutAbsent(context.runId())
                || plans.of(context.runId()).isPresent()) {
            return;
        }
        RunScope scope = RunScope.of(context);
        List<Target> nodes = RunScope.allTargets(scope.cluster());
        Set<String> absent = new TreeSet<>();
        presence.silentNodes(nodes, context.runner()).keySet().forEach(target -> absent.add(target.node()));
        List<Target> answering =
                nodes.stream().filter(target -> !absent.contains(target.node())).toList();
        openChanges.runningPatches(context, answering).forEach(patch -> absent.add(patch.subject()));
        if (!absent.isEmpty() && absent.size() < nodes.size()) {
            context.note("Left out, as was approved in advance: %s.".formatted(String.join(", ", absent)));
            absent.addAll(scope.leaveOut().names());
            leases.leaveOut(scope.lease(), absent);
        }
    }

    /** A node that Quiesce may not shut down blocks a plan. On battery, it must not keep the other nodes on. */
    Finding withoutPrivilege(RunScope scope, String node) {
        Lease lease = scope.lease();
        boolean isOnBattery = battery.since(lease.cluster()).isPresent() || battery.isOutlook(lease.runId());
        return isOnBattery
                        && Originals.isOf(
                                lease.runbook(), scope.cluster().stack().shutdownRunbook())
                ? Finding.needsConsent(node, BatteryCode.STAYS_ON)
                : Finding.blocks(node, HostCode.MAY_NOT_SHUT_DOWN);
    }

    /** Returns the nodes that a plan with these findings does not power off. All other steps still include them. */
    public static Set<String> keptOn(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> BatteryCode.STAYS_ON.id().equals(finding.code()))
                .map(Finding::subject)
                .collect(Collectors.toSet());
    }

    /** Returns a note for each thing that the last shutdown accepted or skipped, if it ran for a power failure. */
    public List<Finding> ofLastShutdown(Lease lease) {
        List<Finding> notes = new ArrayList<>();
        plans.lastApproved(lease.cluster(), lease.runId())
                .filter(last -> battery.hasDriven(last.runId()))
                .ifPresent(last -> {
                    last.findings().stream()
                            .filter(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                            .forEach(warning -> notes.add(Finding.informs(
                                    warning.subject(), BatteryCode.ACCEPTED, last.runId(), warning.text())));
                    series.of(last.runId()).stream()
                            .flatMap(site -> site.turns(TurnState.SKIPPED).stream())
                            .forEach(
                                    turn -> notes.add(Finding.informs(turn.name(), BatteryCode.SKIPPED, last.runId())));
                });
        return notes;
    }
}
