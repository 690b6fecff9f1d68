package io.quiesce.steps.support;

import io.quiesce.core.command.Target;
import io.quiesce.run.plan.CommandSpec;
import java.util.List;
import java.util.Optional;

/**
 * The number of nodes that run a command at a time, and the checks before and after it. Pure.
 *
 * @param atOnce {@code all}, {@code any} for the first node that answers, or a number
 * @param before a line that must exit 0 before the command is sent to a node
 * @param after a line that is repeated afterwards until it exits 0
 * @param askedOn the nodes that run the checks, tried in order until one answers; empty for the target itself
 */
public record CommandPace(String atOnce, Optional<String> before, Optional<String> after, List<Target> askedOn) {

    public static final String PATTERN = "all|any|[1-9][0-9]{0,3}";
    public static final String MISMATCH = "is neither all, any nor a number";

    public CommandPace {
        askedOn = List.copyOf(askedOn);
    }

    /** Whether one node is enough. */
    public boolean isAny() {
        return atOnce.equals(CommandSpec.ANY);
    }

    /** The nodes whose turn it is; none when all had theirs. */
    public List<Target> turn(List<Target> targets, CommandProgress progress) {
        if (isAny()) {
            return progress.done().isEmpty() ? candidates(targets, progress) : List.of();
        }
        List<Target> left = targets.stream()
                .filter(target -> !progress.done().contains(target.node()))
                .toList();
        return atOnce.equals(CommandSpec.ALL) ? left : left.subList(0, Math.min(left.size(), Integer.parseInt(atOnce)));
    }

    /** A change that may have begun on one node never moves to another, even if the first has left the inventory. */
    private static List<Target> candidates(List<Target> targets, CommandProgress progress) {
        return progress.begun().isEmpty()
                ? targets
                : progress.begun().stream()
                        .map(node -> new Target(targets.get(0).cluster(), node))
                        .toList();
    }
}
