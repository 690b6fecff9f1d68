package io.quiesce.steps.power;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.PatchCode;
import io.quiesce.steps.support.RebootOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Asks nodes whether they need a reboot, with the inventory's command. Changes nothing, so a plan may use it. */
public final class RebootNeeded {

    private RebootNeeded() {}

    /** Returns the nodes that say that they need no reboot. One whose answer is unknown is not among them. */
    public static List<String> notNeeded(Run run, List<Target> targets) {
        return notNeeded(run, targets, finding -> {});
    }

    /** @param plan receives the findings about the returned nodes */
    public static List<String> notNeeded(Run run, List<Target> targets, Consumer<Finding> plan) {
        Map<Target, Reading<RebootNeed>> answers = probe(run, targets);
        List<String> nodes = new ArrayList<>();
        for (Target target : targets) {
            if (answers.get(target) instanceof Reading.Read<RebootNeed> answer
                    && !answer.value().isNeeded()) {
                nodes.add(target.node());
                String line = run.cluster().rebootOf(target.node()).needed().orElseThrow();
                PatchCode.aboutNeed(target.node(), line, answer).forEach(plan);
            }
        }
        return nodes;
    }

    /** Returns an answer for each target: {@code NotRead} if the node is silent or has no {@code reboot.needed}. */
    public static Map<Target, Reading<RebootNeed>> probe(Run run, Collection<Target> targets) {
        Cluster cluster = run.cluster();
        return run.nodes(targets)
                .ifAny()
                .ask(target -> RebootOption.ONLY_IF_NEEDED
                        .commandOf(cluster, target.node())
                        .map(line -> RebootNeed.ask(target, line, run.runner()))
                        .orElseGet(RebootNeeded::withoutCommand));
    }

    private static Reading<RebootNeed> withoutCommand() {
        String why = "the inventory has no reboot.needed for it";
        return new Reading.NotRead<>(why, new NotStarted(CommandResult.Reason.NOT_HERE, why));
    }
}
