package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.remote.hosts.Identity;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DiagramFindings;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.applications.RunningApplications;
import io.quiesce.steps.machines.HostProbe.InspectedHost;
import io.quiesce.steps.machines.SeriesReadings.Readings;
import io.quiesce.steps.support.ApplicationFindings;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RecentReadings;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * The pre-flight check of the hosts, for every stack: identity, boot id, clock and tools. It locks the machines for the
 * run and stores what {@link SameMachines} compares before each change. Changes no host.
 */
@Component
public final class HostCheck {

    /** A larger clock offset needs consent. Services may fail if the clock jumps far after a restart. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(5);

    private final DeployedDiagram diagrams;
    private final DiagramFindings diagramFindings;
    private final RunMachines machines;
    private final BmcVerifier bmcs;
    private final EngineHost engineHost;
    private final PresenceProbe presenceProbe;
    private final PlannedReboots reboots;
    private final NeededSecrets secrets;
    private final OpenChangeProbe openChanges;
    private final MayStop mayStop;
    private final BatteryPlans battery;
    private final SeriesReadings shared;
    private final RecentReadings recent;
    private final SeenNodes seenNodes;
    private final RunWarnings warnings;

    HostCheck(
            DeployedDiagram diagrams,
            DiagramFindings diagramFindings,
            RunMachines machines,
            BmcVerifier bmcs,
            EngineHost engineHost,
            PresenceProbe presenceProbe,
            PlannedReboots reboots,
            NeededSecrets secrets,
            OpenChangeProbe openChanges,
            MayStop mayStop,
            BatteryPlans battery,
            SeriesReadings shared,
            RecentReadings recent,
            SeenNodes seenNodes,
            RunWarnings warnings) {
        this.seenNodes = seenNodes;
        this.openChanges = openChanges;
        this.diagrams = diagrams;
        this.diagramFindings = diagramFindings;
        this.machines = machines;
        this.bmcs = bmcs;
        this.engineHost = engineHost;
        this.presenceProbe = presenceProbe;
        this.reboots = reboots;
        this.secrets = secrets;
        this.mayStop = mayStop;
        this.battery = battery;
        this.shared = shared;
        this.recent = recent;
        this.warnings = warnings;
    }

    /**
     * Adds the findings about the hosts to those of a stack, and sorts them.
     *
     * @param answering the nodes that answered the stack's own probes; the stack reports the others
     * @param goingOff the nodes that the stack's own steps shut down
     */
    public List<Finding> addTo(
            List<Finding> ofStack, Run run, Collection<String> answering, Collection<String> goingOff) {
        return sorted(ofStack, check(run, answering, goingOff, goingOff, false, Map.of()));
    }

    /**
     * For a stack whose own steps shut nothing down.
     *
     * @param leaving the nodes that these steps take out of service
     * @param linesOfStack the inventory's command lines that they send, by a name for them
     */
    public List<Finding> addTo(
            List<Finding> ofStack,
            Run run,
            Collection<String> answering,
            Collection<String> leaving,
            Map<String, String> linesOfStack) {
        return sorted(ofStack, check(run, answering, List.of(), leaving, false, linesOfStack));
    }

    private static List<Finding> sorted(List<Finding> ofStack, List<Finding> ofHosts) {
        return Stream.concat(ofStack.stream(), ofHosts.stream()).sorted().toList();
    }

    /**
     * Checks the nodes of the cluster, for a runbook that has no probes of a stack. A runbook that reboots but shuts
     * nothing down checks only {@link PlannedReboots#nodesToCheck}.
     */
    public List<Finding> checkAllNodes(Run run, boolean mayBeOff) {
        return checkAllNodes(run, mayBeOff, Map.of());
    }

    /** @param linesOfStack the inventory's command lines that the stack's own steps send, by a name for them */
    public List<Finding> checkAllNodes(Run run, boolean mayBeOff, Map<String, String> linesOfStack) {
        List<String> all =
                PlannedReboots.nodesToCheck(diagrams.readForRun(run.id()).actions(), RunScope.of(run));
        return check(run, all, List.of(), List.of(), mayBeOff, linesOfStack).stream()
                .sorted()
                .toList();
    }

    private List<Finding> check(
            Run run,
            Collection<String> probed,
            Collection<String> goingOff,
            Collection<String> leaving,
            boolean mayBeOff,
            Map<String, String> linesOfStack) {
        CommandRunner runner = run.runner();
        RunScope scope = RunScope.of(run);
        List<DrawnAction> actions = diagrams.readForRun(run.id()).actions();
        List<Finding> findings = new ArrayList<>(diagramFindings.findByRun(run.id()));
        findings.addAll(secrets.findings(run, scope.cluster(), actions, linesOfStack));
        Map<Target, InspectedHost> up = new TreeMap<>();
        Set<String> rebooting = PlannedReboots.nodesOf(SharedSteps.REBOOT_HOSTS, actions, scope);
        Set<String> going = goingOff(actions, scope);
        goingOff.stream().filter(node -> !scope.leaveOut().has(node)).forEach(going::add);
        NeededPrograms programs = new NeededPrograms(actions, scope);
        Readings readings = shared.forStep(run);
        HostProbe.inspect(run, scope.targets(List.copyOf(probed)), programs.byNode(), going, rebooting, readings)
                .forEach((target, reading) -> {
                    reading.asOptional().ifPresent(host -> up.put(target, host));
                    if (!scope.leaveOut().has(target.node())) {
                        findings.addAll(findingsOf(
                                target.node(), reading, mayBeOff && !rebooting.contains(target.node()), programs));
                    }
                });
        Set<String> shutDown = mayBeOff ? seenNodes.findShutDown(scope.cluster().name()) : Set.of();
        findings.replaceAll(finding -> finding.severity() == FindingSeverity.INFORMS
                        && HostCode.NO_ANSWER.id().equals(finding.code())
                        && shutDown.contains(finding.subject())
                ? Finding.informs(finding.subject(), HostCode.SHUT_DOWN)
                : finding);
        findings.addAll(machines.saveAndLock(
                run, scope, up.values().stream().map(InspectedHost::seen).toList()));
        battery.checkBoots(run, up.keySet());
        List<Target> working = scope.leaveOut().remainingTargets(List.copyOf(up.keySet()));
        findings.addAll(HostTools.lacking(run, working, readings));
        ScriptFiles shipped =
                diagrams.readForRun(run.id()).runbook().stackFiles().shipped();
        findings.addAll(HostSyntax.errors(run, working, programs, shipped, readings));
        List<String> answering = up.keySet().stream().map(Target::node).toList();
        recent.noteAnswering(run, up.keySet());
        findings.addAll(RunningApplications.findings(
                recent.forHosts(run), scope, RunningApplications.nodes(actions, scope, answering)));
        up.forEach((target, host) -> {
            if (host.mayNotShutDown()) {
                findings.add(battery.withoutPrivilege(scope, target.node()));
            }
        });
        findings.addAll(beforeOff(scope, going, rebooting, up.values(), runner));
        findings.addAll(reboots.findings(run, scope, actions, up));
        findings.addAll(leftOut(scope, runner));
        findings.addAll(battery.lastShutdownFindings(scope.lock()));
        going.addAll(rebooting);
        findings.addAll(openChanges.findings(run, answering, going));
        findings.addAll(mayStop.preflight(run, findings, leaving));
        findings.addAll(warnings.findingsForPlan(run));
        return ApplicationFindings.joined(findings);
    }

    private List<Finding> beforeOff(
            RunScope scope,
            Set<String> going,
            Set<String> rebooting,
            Collection<InspectedHost> up,
            CommandRunner runner) {
        Set<String> goingDown = new HashSet<>(going);
        goingDown.addAll(rebooting);
        List<Identity> identities = up.stream().map(InspectedHost::identity).toList();
        List<Finding> findings =
                new ArrayList<>(Identity.findShutdownObstacles(identities, goingDown, engineHost.ids()));
        findings.replaceAll(finding -> battery.sparingEngineHost(scope.lock().runId(), finding));
        if (going.isEmpty()) {
            return findings;
        }
        // swapped BMCs affect two nodes, so also check the nodes that stay on
        bmcs.beforeShutdown(scope.cluster().name(), runner).stream()
                .filter(finding -> !scope.leaveOut().has(finding.subject()))
                .forEach(findings::add);
        return findings;
    }

    private List<Finding> leftOut(RunScope scope, CommandRunner runner) {
        List<String> leftOut = scope.cluster().nodeNames().stream()
                .filter(scope.leaveOut()::has)
                .toList();
        return leftOut.isEmpty()
                ? List.of()
                : presenceProbe.ask(scope.targets(leftOut), runner).entrySet().stream()
                        .map(node -> LeaveOut.nodeFinding(node.getKey().node(), node.getValue()))
                        .toList();
    }

    /** Returns the nodes that the diagram shuts down. */
    static Set<String> goingOff(List<DrawnAction> actions, RunScope scope) {
        return PlannedReboots.nodesOf(SharedSteps.SHUT_DOWN_HOSTS, actions, scope);
    }

    static List<Finding> findingsOf(
            String node, Reading<InspectedHost> reading, boolean mayBeOff, NeededPrograms programs) {
        if (reading instanceof Reading.NotRead<InspectedHost> silent) {
            FindingSeverity severity = mayBeOff ? FindingSeverity.INFORMS : FindingSeverity.BLOCKS;
            return List.of(Finding.of(severity, node, HostCode.of(silent), silent.why()));
        }
        InspectedHost seen = reading.orElseThrow();
        List<Finding> findings = new ArrayList<>();
        if (seen.skew().compareTo(MAX_CLOCK_SKEW) > 0) {
            findings.add(
                    Finding.needsConsent(node, HostCode.CLOCK_SKEW, seen.skew().toSeconds())
                            .withKind("clock"));
        }
        findings.addAll(programs.findings(node, seen.lacks()));
        return findings;
    }
}
