package io.quiesce.steps;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.Programs;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Identity;
import io.quiesce.inventory.Cluster;
import io.quiesce.lease.NodeMachine;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.rules.DrawnAct;
import io.quiesce.steps.HostLook.InspectedHost;
import io.quiesce.work.Assignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Checks that the hosts of any stack are fit for the steps of a diagram. Changes no host. */
@Component
final class HostInspection {

    private static final Duration CLOCK_LIMIT = Duration.ofSeconds(5);

    private final HostLook look;
    private final SameMachines machines;
    private final OwnControllers controllers;
    private final EngineHost engineHost;
    private final HostTools tools;

    HostInspection(
            HostLook look, SameMachines machines, OwnControllers controllers, EngineHost engineHost, HostTools tools) {
        this.look = look;
        this.machines = machines;
        this.controllers = controllers;
        this.engineHost = engineHost;
        this.tools = tools;
    }

    List<Finding> findings(Assignment assignment, RunScope scope, List<DrawnAct> acts, boolean mayBeOff) {
        Cluster cluster = scope.cluster();
        List<Target> targets = scope.leaveOut().remainingTargets(RunScope.allTargets(cluster));
        Map<Target, NodeMachine> up = new TreeMap<>();
        List<Finding> findings = new ArrayList<>();
        look.at(targets, programs(acts, scope), assignment.runner()).forEach((target, reading) -> {
            findings.addAll(findingsOf(target.node(), reading, mayBeOff));
            reading.asOptional().ifPresent(host -> up.put(target, host.machine()));
        });
        findings.addAll(machines.look(assignment.rootId(), cluster.name(), up.values()));
        Set<String> going = goingOff(acts, scope);
        if (!going.isEmpty()) {
            findings.addAll(beforeOff(cluster, going, up.values(), assignment.runner()));
        }
        findings.addAll(tools.lacking(up.keySet(), assignment.runner()));
        return findings.stream().sorted().toList();
    }

    private List<Finding> beforeOff(
            Cluster cluster, Set<String> going, Collection<NodeMachine> seen, CommandRunner runner) {
        List<Identity> identities = seen.stream()
                .map(one -> new Identity(one.node(), one.name(), one.id().isEmpty() ? List.of() : List.of(one.id())))
                .toList();
        List<Finding> findings = new ArrayList<>(Identity.beforeOff(identities, going, engineHost.ids()));
        controllers.beforeShutdown(cluster.name(), runner).stream()
                .filter(finding -> going.contains(finding.subject()))
                .forEach(findings::add);
        return findings;
    }

    /** Returns the programs that each node needs, as far as the commands of the diagram show it. */
    static Map<String, Set<String>> programs(List<DrawnAct> acts, RunScope scope) {
        Map<String, Set<String>> programs = new TreeMap<>();
        for (DrawnAct act : acts) {
            Map<String, String> inputs = act.inputs();
            List<String> nodes = scope.selectedNodes(inputs.getOrDefault("nodes", ""));
            String askOn = inputs.getOrDefault("askOn", "");
            List<String> checkingNodes = askOn.isBlank() ? nodes : scope.selectedNodes(askOn);
            addPrograms(inputs.getOrDefault("command", ""), nodes, programs);
            addPrograms(inputs.getOrDefault("before", ""), checkingNodes, programs);
            addPrograms(inputs.getOrDefault("after", ""), checkingNodes, programs);
        }
        return programs;
    }

    private static void addPrograms(String line, List<String> nodes, Map<String, Set<String>> programs) {
        for (String program : Programs.of(line)) {
            nodes.forEach(node ->
                    programs.computeIfAbsent(node, any -> new TreeSet<>()).add(program));
        }
    }

    /** Returns the nodes that the diagram shuts down. */
    static Set<String> goingOff(List<DrawnAct> acts, RunScope scope) {
        Set<String> going = new TreeSet<>();
        for (DrawnAct act : acts) {
            if (act.bean().equals(ShutDownHosts.BEAN)) {
                going.addAll(scope.remainingNodes(act.inputs().getOrDefault("nodes", "")));
            }
        }
        return going;
    }

    static List<Finding> findingsOf(String node, Reading<InspectedHost> reading, boolean mayBeOff) {
        if (reading instanceof Reading.NotRead<InspectedHost> silent) {
            String text = "The node does not answer: %s.".formatted(silent.why());
            return List.of(mayBeOff ? Finding.informs(node, text) : Finding.blocks(node, text));
        }
        InspectedHost seen = reading.orElseThrow();
        List<Finding> findings = new ArrayList<>();
        if (seen.skew().compareTo(CLOCK_LIMIT) > 0) {
            String text =
                    "The clock is off by at least %d s.".formatted(seen.skew().toSeconds());
            findings.add(Finding.needsConsent(node, text).ofKind("clock"));
        }
        if (!seen.lacks().isEmpty()) {
            // only informs, since the programs are guessed from the words of the command line
            String text = "Programs seem to be missing that commands of the diagram call: %s."
                    .formatted(String.join(", ", seen.lacks()));
            findings.add(Finding.informs(node, text));
        }
        return findings;
    }
}
