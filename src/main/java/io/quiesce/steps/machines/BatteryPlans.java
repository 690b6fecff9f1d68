package io.quiesce.steps.machines;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.applications.IndependentShutdown;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.support.BatteryCode;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Adapts a shutdown plan to a power failure, and reports in the next plan what was accepted. Thread-safe. */
@Component
public final class BatteryPlans implements IndependentShutdown {

    private static final String PLAIN_HOSTS = "hosts";

    private final Battery battery;
    private final ClusterLocks locks;
    private final Plans plans;
    private final SeriesStore series;
    private final PresenceProbe presence;
    private final LeftOutHosts leftOut;
    private final DeployedDiagram diagrams;

    BatteryPlans(
            Battery battery,
            ClusterLocks locks,
            Plans plans,
            SeriesStore series,
            PresenceProbe presence,
            LeftOutHosts leftOut,
            DeployedDiagram diagrams) {
        this.battery = battery;
        this.locks = locks;
        this.plans = plans;
        this.series = series;
        this.presence = presence;
        this.leftOut = leftOut;
        this.diagrams = diagrams;
    }

    /**
     * Under the {@code go-on} policy, leaves out the nodes that do not answer or are still being patched, unless that
     * would be all of them. Call it before the pre-flight checks read what is left out.
     */
    public void leaveOutAbsent(Run run) {
        if (!run.power().leavesOutAbsent() || run.findPlan().isPresent()) {
            return;
        }
        RunScope scope = RunScope.of(run);
        List<Target> nodes = RunScope.allTargets(scope.cluster());
        Set<String> absent = new TreeSet<>();
        // at first, a node whose sshd throttles us blocks the plan instead; the plan is remade every minute
        boolean awaitsThrottled = battery.onBatterySince(scope.cluster().name())
                .filter(failed -> run.now().isBefore(failed.plus(Sighting.THROTTLE_TIMEOUT)))
                .isPresent();
        presence.silentNodes(nodes, run.runner()).forEach((target, seen) -> {
            if (!(awaitsThrottled && seen.isThrottled())) {
                absent.add(target.node());
            }
        });
        List<Target> answering =
                nodes.stream().filter(target -> !absent.contains(target.node())).toList();
        OpenChangeProbe.runningPatches(run, answering).forEach(patch -> absent.add(patch.subject()));
        if (absent.size() == nodes.size()) {
            return;
        }
        if (!run.power().isShutdownPreview()) {
            leftOut.save(run, scope.cluster().name(), absent);
        }
        if (!absent.isEmpty()) {
            run.note("Left out, as was approved in advance: %s.".formatted(String.join(", ", absent)));
            absent.addAll(scope.leaveOut().names());
            locks.leaveOut(scope.lock(), absent);
        }
    }

    /**
     * Checks whether the hosts have booted since the power failure was reported. Call it once the boot ids are stored,
     * so that any later boot stops the run before its next change.
     */
    void checkBoots(Run run, Collection<Target> answering) {
        battery.checkBoots(run.id(), List.copyOf(answering), run.runner());
    }

    /** Only for plain hosts. In another stack, an idle host may provide storage to an application that still runs. */
    @Override
    public boolean appliesTo(Run run) {
        if (!run.cluster().stack().id().equals(PLAIN_HOSTS) || !run.power().hasGoOnPolicy()) {
            return false;
        }
        List<DrawnAction> actions = diagrams.readForRun(run.id()).actions().stream()
                .dropWhile(action -> !action.bean().equals(SharedSteps.HALT_APPLICATIONS))
                .toList();
        return actions.size() > 1
                && actions.get(1).bean().equals(SharedSteps.SHUT_DOWN_HOSTS)
                && actions.get(1).input("nodes").equals(actions.get(0).input("nodes"))
                && actions.stream().skip(1).noneMatch(action -> action.bean().equals(SharedSteps.HALT_APPLICATIONS));
    }

    /**
     * Returns the finding for a node where the login may not shut down. It blocks the plan, except in a shutdown on
     * battery, where one node must not keep all others on.
     */
    Finding withoutPrivilege(RunScope scope, String node) {
        ClusterLock lock = scope.lock();
        boolean isOnBattery =
                battery.onBatterySince(lock.cluster()).isPresent() || battery.isShutdownPreview(lock.runId());
        return isOnBattery
                        && Originals.isOriginalOrCopy(
                                lock.runbook(), scope.cluster().stack().shutdownRunbook())
                ? Finding.needsConsent(node, BatteryCode.STAYS_ON)
                : Finding.blocks(node, HostCode.MAY_NOT_SHUT_DOWN);
    }

    /**
     * Under the {@code go-on} policy, the node that Quiesce runs on stays on, instead of blocking the shutdown of the
     * others.
     */
    Finding sparingEngineHost(String runId, Finding finding) {
        return IdentityCode.ENGINE_HOST.id().equals(finding.code()) && battery.leavesOutAbsent(runId)
                ? Finding.needsConsent(finding.subject(), BatteryCode.ENGINE_STAYS_ON)
                : finding;
    }

    /** Returns a note for each thing that the last shutdown accepted or skipped, if it ran for a power failure. */
    public List<Finding> lastShutdownFindings(ClusterLock lock) {
        List<Finding> notes = new ArrayList<>();
        plans.findLastApproved(lock.cluster(), lock.runId())
                .filter(last -> battery.wasBatteryShutdown(last.runId()))
                .ifPresent(last -> {
                    last.findings().stream()
                            .filter(finding -> finding.severity() == FindingSeverity.NEEDS_CONSENT)
                            .forEach(warning -> notes.add(Finding.informs(
                                    warning.subject(), BatteryCode.ACCEPTED, last.runId(), warning.text())));
                    series.find(last.runId()).stream()
                            .flatMap(site -> site.turns(TurnState.SKIPPED).stream())
                            .forEach(
                                    turn -> notes.add(Finding.informs(turn.name(), BatteryCode.SKIPPED, last.runId())));
                });
        return notes;
    }
}
