package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.run.lock.CheckResults;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunParticipants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Decides which of the selected nodes get a command, and in which order. Thread-safe. */
@Component
final class CommandTargets {

    private final DrawnChanges changes;
    private final CheckResults checks;
    private final Participants participants;

    CommandTargets(DrawnChanges changes, CheckResults checks, Participants participants) {
        this.changes = changes;
        this.checks = checks;
        this.participants = participants;
    }

    /**
     * Returns the command with only the nodes that should get it. Nodes that died during the run stay in the list;
     * {@link CommandTurns} skips them.
     */
    ParsedCommand narrow(StepContext context, ParsedCommand selected) {
        RunParticipants run = participants.forRun(context.runId());
        ParsedCommand order = selected.without(new LeaveOut(run.absentFor(Absence.LEFT_OUT)))
                .withoutSkipped(run.absentFor(Absence.NOT_UP));
        Map<Boolean, List<Target>> byLine =
                order.targets().stream().collect(Collectors.partitioningBy(order::hasLineFor));
        List<Target> withoutHook = byLine.getOrDefault(false, List.of());
        if (!withoutHook.isEmpty()) {
            // the inventory no longer has the hook, so close what an earlier run left open; nothing else would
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
        return order.withTargets(targets);
    }

    private Set<String> nodesNamedBy(String check, String runId) {
        return checks.findChecks(runId).stream()
                .filter(recorded -> recorded.name().equals(check))
                .flatMap(recorded -> recorded.results().stream())
                .flatMap(result -> result.nodes().stream())
                .map(CheckResult.Item::name)
                .collect(Collectors.toSet());
    }
}
