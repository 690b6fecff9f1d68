package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.run.changes.ChangeProperties;
import io.quiesce.run.lease.CheckResults;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.SkippedHosts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Decides which of the selected nodes get a command, and in which order. Thread-safe. */
@Component
final class CommandTargets {

    private final SkippedHosts skipped;
    private final DrawnChanges changes;
    private final CheckResults checks;

    CommandTargets(SkippedHosts skipped, DrawnChanges changes, CheckResults checks) {
        this.skipped = skipped;
        this.changes = changes;
        this.checks = checks;
    }

    /** @param lost the nodes that were left out in the course of the run; {@link CommandTurns} passes over those */
    CommandOrder narrow(StepContext context, CommandOrder selected, List<String> lost) {
        Set<String> fromStart = new HashSet<>(LeaveOut.of(context.lease()).names());
        lost.forEach(fromStart::remove);
        CommandOrder order = selected.without(new LeaveOut(fromStart)).withoutSkipped(skipped.of(context.runId()));
        Map<Boolean, List<Target>> byLine =
                order.targets().stream().collect(Collectors.partitioningBy(order::hasLineFor));
        List<Target> withoutHook = byLine.getOrDefault(false, List.of());
        if (!withoutHook.isEmpty()) {
            // the inventory has dropped the hook since an earlier run, which would otherwise stay open for ever
            changes.succeeded(context, order, withoutHook);
        }
        List<Target> targets = new ArrayList<>(byLine.getOrDefault(true, List.of()));
        if (ChangeProperties.isOnlyWhereOpen(context)) {
            Set<String> open = changes.nodesToClear(context);
            targets.removeIf(target -> !open.contains(target.node()));
        }
        ChangeProperties.lastByCheck(context)
                .map(check -> nodesNamedBy(check, context.runId()))
                .ifPresent(last -> targets.sort(Comparator.comparing(target -> last.contains(target.node()))));
        return order.on(targets);
    }

    private Set<String> nodesNamedBy(String check, String runId) {
        return checks.recorded(runId).stream()
                .filter(recorded -> recorded.name().equals(check))
                .flatMap(recorded -> recorded.results().stream())
                .flatMap(result -> result.nodes().stream())
                .map(CheckResult.Item::name)
                .collect(Collectors.toSet());
    }
}
