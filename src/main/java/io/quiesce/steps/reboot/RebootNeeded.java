package io.quiesce.steps.reboot;

import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.execution.api.StepContext;
import io.quiesce.hosts.Reboot;
import io.quiesce.inventory.Cluster;
import io.quiesce.steps.support.RebootOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Asks nodes whether they need a reboot, with the inventory's command. Changes nothing, so a plan may use it. */
public final class RebootNeeded {

    private RebootNeeded() {}

    /** Returns the nodes that say that they need no reboot. One whose answer is unknown is not among them. */
    public static List<String> notNeeded(StepContext context, List<Target> targets) {
        Map<Target, Reading<Boolean>> needed = of(context, targets);
        return targets.stream()
                .filter(target -> needed.get(target) instanceof Reading.Read<Boolean> answer && !answer.orElseThrow())
                .map(Target::node)
                .toList();
    }

    /** Returns an answer for each target. It is not read if the node is silent, or has no such command. */
    static Map<Target, Reading<Boolean>> of(StepContext context, Collection<Target> targets) {
        Cluster cluster = context.cluster();
        return targets.isEmpty()
                ? Map.of()
                : context.fanOut().over(targets, target -> RebootOption.ONLY_IF_NEEDED
                        .commandOf(cluster, target.node())
                        .map(line -> Reboot.isNeeded(target, line, context.runner()))
                        .orElseGet(RebootNeeded::withoutCommand));
    }

    private static Reading<Boolean> withoutCommand() {
        String why = "the inventory has no reboot.needed for it";
        return new Reading.NotRead<>(why, new NotStarted(CommandResult.Reason.NOT_HERE, why));
    }
}
