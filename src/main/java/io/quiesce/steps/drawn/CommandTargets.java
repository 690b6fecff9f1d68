package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.LeaveOut;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which of the selected nodes get a command, and in which order. */
final class CommandTargets {

    private CommandTargets() {}

    /**
     * Returns the command with only the nodes that should get it. Nodes that died during the run stay in the list;
     * {@link CommandTurns} skips them.
     */
    static ParsedCommand narrow(Run run, ParsedCommand selected) {
        Participants taking = run.participants();
        ParsedCommand order = selected.without(new LeaveOut(taking.absentFor(Absence.LEFT_OUT)))
                .withoutSkipped(taking.absentFor(Absence.NOT_UP));
        Map<Boolean, List<Target>> byLine =
                order.targets().stream().collect(Collectors.partitioningBy(order::hasLineFor));
        List<Target> withoutHook = byLine.getOrDefault(false, List.of());
        if (!withoutHook.isEmpty()) {
            // the inventory no longer has the hook, so close what an earlier run left open; nothing else would
            DrawnChanges.succeeded(run, order, withoutHook);
        }
        List<Target> targets = new ArrayList<>(byLine.getOrDefault(true, List.of()));
        if (ChangeProperties.isOnlyWhereOpen(run)) {
            Set<String> open = DrawnChanges.nodesToClear(run);
            targets.removeIf(target -> !open.contains(target.node()));
        }
        ChangeProperties.lastByCheck(run)
                .map(check -> nodesNamedBy(check, run))
                .ifPresent(last -> targets.sort(Comparator.comparing(target -> last.contains(target.node()))));
        return order.withTargets(targets);
    }

    private static Set<String> nodesNamedBy(String check, Run run) {
        return run.memory().checks().all().stream()
                .filter(recorded -> recorded.name().equals(check))
                .flatMap(recorded -> recorded.results().stream())
                .flatMap(result -> result.nodes().stream())
                .map(CheckResult.Item::name)
                .collect(Collectors.toSet());
    }
}
