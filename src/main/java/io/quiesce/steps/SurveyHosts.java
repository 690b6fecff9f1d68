package io.quiesce.steps;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.Programs;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Identity;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.Selection;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.lease.Machines.Machine;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.DeployedDiagram;
import io.quiesce.runbooks.DeployedDiagram.Drawn;
import io.quiesce.runbooks.rules.DrawnAct;
import io.quiesce.steps.ApprovedPlan.Shown;
import io.quiesce.steps.HostLook.Seen;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.InputKind;
import io.quiesce.work.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Described(
        name = "Survey hosts",
        text = "The step looks at every node of the cluster and changes nothing. It finds out whether each node "
                + "answers, is the machine that is meant, has the right time, and has the programs that the commands of "
                + "the diagram need. Before a shutdown it also looks at the power controls. It makes the plan from the "
                + "diagram: each command that changes something, with its nodes and with what leads to it.",
        inputs =
                @Described.Input(
                        name = "off",
                        label = "May nodes be off?",
                        text = "no: a node that does not answer blocks the plan. yes: the diagram switches nodes on.",
                        kind = InputKind.CHOICE,
                        choices = {"no", "yes"},
                        defaultValue = "no"),
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
final class SurveyHosts implements PlanSurvey {

    private static final Duration CLOCK_LIMIT = Duration.ofSeconds(5);

    private final Leases leases;
    private final Inventory inventory;
    private final DeployedDiagram diagrams;
    private final HostLook look;
    private final SameMachines machines;
    private final OwnControllers controllers;
    private final EngineHost engineHost;
    private final HostTools tools;
    private final ApprovedPlan plans;

    SurveyHosts(
            Leases leases,
            Inventory inventory,
            DeployedDiagram diagrams,
            HostLook look,
            SameMachines machines,
            OwnControllers controllers,
            EngineHost engineHost,
            HostTools tools,
            ApprovedPlan plans) {
        this.leases = leases;
        this.inventory = inventory;
        this.diagrams = diagrams;
        this.look = look;
        this.machines = machines;
        this.controllers = controllers;
        this.engineHost = engineHost;
        this.tools = tools;
        this.plans = plans;
    }

    @Override
    public Class<SurveyedDiagram> plan() {
        return SurveyedDiagram.class;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String rootId = assignment.rootId();
        Lease lease = leases.ofRun(rootId);
        Cluster cluster = inventory.require(lease.cluster());
        Optional<String> node = Optional.ofNullable(lease.settings().get(NodeSelector.NODE));
        Drawn drawn = diagrams.of(rootId);
        LeaveOut leaveOut = LeaveOut.of(lease);
        Map<Target, Reading<Seen>> hosts = look.at(
                cluster.nodes().stream()
                        .filter(each -> !leaveOut.has(each.name()))
                        .map(each -> new Target(cluster.name(), each.name()))
                        .toList(),
                programs(drawn.acts(), cluster, node),
                assignment.runner());
        boolean mayBeOff = mayBeOff(assignment);
        Map<Target, Machine> up = new TreeMap<>();
        List<Finding> findings = new ArrayList<>();
        hosts.forEach((target, reading) -> {
            findings.addAll(of(target.node(), reading, mayBeOff));
            reading.asOptional().ifPresent(host -> up.put(target, host.machine()));
        });
        findings.addAll(machines.look(rootId, cluster.name(), up.values()));
        Set<String> going = goingOff(drawn.acts(), cluster, node);
        going.removeAll(leaveOut.names());
        if (!going.isEmpty()) {
            findings.addAll(beforeOff(cluster, going, up.values(), assignment.runner()));
        }
        findings.addAll(tools.lacking(up.keySet(), assignment.runner()));
        SurveyedDiagram surveyed = new SurveyedDiagram(
                cluster.name(), mayBeOff, findings.stream().sorted().toList());
        Shown shown = plans.keep(rootId, surveyed, this, DrawnView.of(lease, drawn.name(), surveyed));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    private List<Finding> beforeOff(
            Cluster cluster, Set<String> going, Collection<Machine> seen, CommandRunner runner) {
        List<Finding> findings = new ArrayList<>(Identity.beforeOff(identities(seen), going, engineHost.ids()));
        controllers.beforeShutdown(cluster.name(), runner).stream()
                .filter(finding -> going.contains(finding.subject()))
                .forEach(findings::add);
        return findings;
    }

    /** Falls back on the stored plan, because {@link RenewOldPlan} repeats the survey without this input. */
    private boolean mayBeOff(Assignment assignment) {
        return Optional.ofNullable(assignment.inputs().get("off"))
                .map("yes"::equals)
                .or(() -> plans.made(assignment.rootId(), SurveyedDiagram.class).map(SurveyedDiagram::mayBeOff))
                .orElse(false);
    }

    /** Which programs each node needs, as far as the commands of the diagram show it. */
    static Map<String, Set<String>> programs(List<DrawnAct> acts, Cluster cluster, Optional<String> node) {
        Map<String, Set<String>> programs = new TreeMap<>();
        for (DrawnAct act : acts) {
            Map<String, String> inputs = act.inputs();
            Set<String> own = Programs.of(inputs.getOrDefault("command", ""));
            Set<String> ofChecks = new TreeSet<>();
            Stream.of("before", "after").forEach(check -> ofChecks.addAll(Programs.of(inputs.getOrDefault(check, ""))));
            String nodes = inputs.getOrDefault("nodes", "");
            need(nodes, own, cluster, node, programs);
            String askedOn = inputs.getOrDefault("askOn", "");
            need(askedOn.isBlank() ? nodes : askedOn, ofChecks, cluster, node, programs);
        }
        return programs;
    }

    private static void need(
            String nodes,
            Set<String> names,
            Cluster cluster,
            Optional<String> node,
            Map<String, Set<String>> programs) {
        if (!names.isEmpty() && NodeSelector.select(nodes, cluster, node) instanceof Selection.Selected selected) {
            selected.nodes().stream().map(Node::name).forEach(name -> programs.computeIfAbsent(
                            name, any -> new TreeSet<>())
                    .addAll(names));
        }
    }

    /** The nodes that the diagram shuts down. */
    static Set<String> goingOff(List<DrawnAct> acts, Cluster cluster, Optional<String> node) {
        Set<String> going = new TreeSet<>();
        for (DrawnAct act : acts) {
            if (act.bean().equals("shutDownHosts")
                    && NodeSelector.select(act.inputs().getOrDefault("nodes", ""), cluster, node)
                            instanceof Selection.Selected selected) {
                selected.nodes().stream().map(Node::name).forEach(going::add);
            }
        }
        return going;
    }

    private static List<Identity> identities(Collection<Machine> seen) {
        return seen.stream()
                .map(machine -> new Identity(
                        machine.node(), machine.name(), machine.id().isEmpty() ? List.of() : List.of(machine.id())))
                .toList();
    }

    static List<Finding> of(String node, Reading<Seen> reading, boolean mayBeOff) {
        if (reading instanceof Reading.NotRead<Seen> silent) {
            String text = "The node does not answer: %s.".formatted(silent.why());
            return List.of(mayBeOff ? Finding.informs(node, text) : Finding.blocks(node, text));
        }
        Seen seen = reading.asOptional().orElseThrow();
        List<Finding> findings = new ArrayList<>();
        if (seen.skew().compareTo(CLOCK_LIMIT) > 0) {
            findings.add(Finding.needsConsent(
                            node,
                            "The clock is off by at least %d s."
                                    .formatted(seen.skew().toSeconds()))
                    .ofKind("clock"));
        }
        if (!seen.lacks().isEmpty()) {
            // only informs, since the programs are guessed from the words of the command line
            findings.add(Finding.informs(
                    node,
                    "Programs seem to be missing that commands of the diagram call: %s."
                            .formatted(String.join(", ", seen.lacks()))));
        }
        return findings;
    }
}
