package io.quiesce.run.plan;

import io.quiesce.core.facts.StepKind;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The inputs of a step that decide what is sent where. The planner, the step and the gate all read them through this
 * record. A text that does not apply to the step is empty.
 *
 * @param bean the bean name of the step
 * @param nodes the node selector
 * @param pace {@link #ALL}, {@link #ANY}, or the number of nodes at a time
 * @param command the line with its placeholders
 * @param before the line that must exit 0 before the command is sent to a node
 * @param after the line that is polled afterwards
 * @param askOn the selector of the nodes that run these two lines
 */
public record CommandSpec(
        String bean,
        StepKind kind,
        String nodes,
        String pace,
        String command,
        String before,
        String after,
        String askOn) {

    public static final String ALL = "all";

    /** The first node that answers speaks for all. */
    public static final String ANY = "any";

    /** The names of the inputs that this record holds. */
    public static final Set<String> INPUTS =
            Set.of("nodes", "atOnce", "ask", "command", "acts", "before", "after", "askOn");

    /** @param inputs as drawn, or as the step received them; those that the step does not have are ignored */
    public static CommandSpec of(String bean, Map<String, String> inputs) {
        UnaryOperator<String> input = name -> inputs.getOrDefault(name, "").strip();
        String nodes = input.apply("nodes");
        String command = input.apply("command");
        return switch (bean) {
            case SharedSteps.RUN_COMMAND, SharedSteps.ACT_BY_COMMAND ->
                new CommandSpec(
                        bean,
                        kindOfCommand(bean, input.apply("acts")),
                        nodes,
                        input.apply("atOnce").isEmpty() ? ALL : input.apply("atOnce"),
                        command,
                        input.apply("before"),
                        input.apply("after"),
                        input.apply("askOn"));
            case SharedSteps.RUN_CHECK, SharedSteps.CHECK_BY_COMMAND, SharedSteps.SAMPLE_COMMAND ->
                new CommandSpec(
                        bean,
                        bean.equals(SharedSteps.SAMPLE_COMMAND) ? StepKind.wait : StepKind.check,
                        nodes,
                        input.apply("ask").equals("first") ? ANY : ALL,
                        command,
                        "",
                        "",
                        "");
            default -> new CommandSpec(bean, StepKind.change, nodes, ALL, "", "", "", "");
        };
    }

    /** An expression counts as a change, because it may evaluate to "yes". */
    private static StepKind kindOfCommand(String bean, String actions) {
        boolean isRead = actions.equals("no") || (actions.isEmpty() && bean.equals(SharedSteps.RUN_COMMAND));
        return isRead ? StepKind.read : StepKind.change;
    }

    public boolean asksEveryNode() {
        return !pace.equals(ANY);
    }

    /**
     * Whether an approval of these inputs covers the other ones. A line that was approved as a change may run as a
     * read-only command.
     */
    public boolean covers(CommandSpec other) {
        return (kind == StepKind.change || kind == other.kind)
                && equals(new CommandSpec(
                        other.bean,
                        kind,
                        other.nodes,
                        other.pace,
                        other.command,
                        other.before,
                        other.after,
                        other.askOn));
    }
}
