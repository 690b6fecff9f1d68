package io.quiesce.steps.machines;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.lock.NodeReboots.Baseline;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.machines.HostProbe.InspectedHost;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The pre-flight check of the nodes that a diagram patches and reboots. Stores the kernel of each. */
@Component
record PlannedReboots(NodeReboots reboots, PlannedPatches patches) {

    /** How many nodes to check for a step that needs only one answer. The first may be the one that reboots. */
    private static final int CANDIDATES = 2;

    /** Returns the nodes on which the diagram runs a step. */
    static Set<String> nodesOf(String step, List<DrawnAction> actions, RunScope scope) {
        return actions.stream()
                .filter(action -> action.bean().equals(step))
                .flatMap(action -> scope.remainingNodes(action.input("nodes")).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the nodes for the host check. For a diagram that reboots but shuts nothing down, these are only the nodes
     * that its steps use. Otherwise each turn of a series would probe the whole cluster.
     */
    static List<String> nodesToCheck(List<DrawnAction> actions, RunScope scope) {
        List<String> all = scope.cluster().nodeNames();
        if (nodesOf(SharedSteps.REBOOT_HOSTS, actions, scope).isEmpty()
                || !HostCheck.goingOff(actions, scope).isEmpty()) {
            return all;
        }
        Set<String> used = new HashSet<>();
        for (DrawnAction action : actions) {
            boolean oneAnswers = action.input("ask").equals("first")
                    || action.input("atOnce").equals(CommandSpec.ANY);
            scope.remainingNodes(action.input("nodes")).stream()
                    .limit(oneAnswers ? CANDIDATES : all.size())
                    .forEach(used::add);
            scope.remainingNodes(action.input("askOn")).stream()
                    .limit(CANDIDATES)
                    .forEach(used::add);
        }
        return all.stream().filter(used::contains).toList();
    }

    /** @param answering the nodes that have answered the host check, which reports the others */
    List<Finding> findings(Run run, RunScope scope, List<DrawnAction> actions, Map<Target, InspectedHost> answering) {
        List<Finding> findings = new ArrayList<>();
        for (RebootOption option : RebootOption.values()) {
            if (option.isOn(scope.lock().settings())) {
                option.lacking(scope.cluster(), List.copyOf(nodesOf(option.step(), actions, scope)))
                        .forEach(node -> findings.add(
                                Finding.blocks(node, HostCode.NO_REBOOT_COMMAND, option.key(), option.variable())));
            }
        }
        Function<String, List<Target>> targetsOf =
                step -> scope.targets(List.copyOf(nodesOf(step, actions, scope))).stream()
                        .filter(answering::containsKey)
                        .toList();
        List<Target> targets = targetsOf.apply(SharedSteps.REBOOT_HOSTS);
        answering.forEach((target, host) ->
                host.boot().ifPresent(boot -> findings.addAll(keep(run, target.node(), boot))));
        run.nodes(targets)
                .ifAny()
                .ask(target -> aboutNeed(run, scope, target))
                .values()
                .forEach(findings::addAll);
        if (RebootOption.PATCH.isOn(scope.lock().settings())) {
            findings.addAll(patches.findings(run, targetsOf.apply(SharedSteps.PATCH_HOSTS)));
        }
        return findings;
    }

    private static List<Finding> aboutNeed(Run run, RunScope scope, Target target) {
        return scope.cluster()
                .rebootOf(target.node())
                .needed()
                .filter(line -> RebootOption.ONLY_IF_NEEDED.isOn(scope.lock().settings()))
                .map(line -> PatchCode.aboutNeed(target.node(), line, RebootNeed.ask(target, line, run.runner())))
                .orElse(List.of());
    }

    private List<Finding> keep(Run run, String node, Reading<Boot> reading) {
        if (reading instanceof Reading.NotRead<Boot> silent) {
            return List.of(Finding.blocks(node, HostCode.of(silent), silent.why()));
        }
        Boot boot = reading.orElseThrow();
        reboots.saveIfAbsent(NodeReboot.planned(run.id(), node, boot.kernel(), boot.id()));
        reboots.saveBaseline(run.id(), node, Baseline.FAILED_UNITS, boot.failedUnits());
        Stream<FindingCode> lacks = boot.lacks().stream().map(lack -> switch (lack) {
            case PROGRAM -> PatchCode.NO_REBOOT_PROGRAM;
            case PRIVILEGE -> PatchCode.MAY_NOT_REBOOT;
        });
        return Stream.concat(lacks, boot.id().isEmpty() ? Stream.of(IdentityCode.NO_BOOT_ID) : Stream.empty())
                .map(code -> Finding.blocks(node, code))
                .toList();
    }
}
