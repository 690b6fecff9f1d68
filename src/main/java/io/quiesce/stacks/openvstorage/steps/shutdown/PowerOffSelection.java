package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the nodes of a plan to power off: all extras, all backends, or one master by its position. A single-node plan
 * always selects its node, because others can overwrite the variable that names the group. Pure.
 */
@Described.Part(
        inputs = {
            @Described.Input(
                    name = "group",
                    label = "Nodes of the plan",
                    text = "Which nodes of the approved plan are meant. ${group}: as the caller of the phase says. In"
                            + " a plan for one node it is that node, whatever is chosen.",
                    kind = InputKind.CHOICE,
                    required = true,
                    defaultValue = "${group}",
                    choices = {"extras", "masters", "backend", "server"}),
            @Described.Input(
                    name = "position",
                    label = "Place in the order",
                    text = "For masters, which go one at a time: the position in the plan, counted from 0.",
                    kind = InputKind.NUMBER,
                    variable = true)
        })
public final class PowerOffSelection {

    private static final String SKIPPING = "No node is powered off.";

    private PowerOffSelection() {}

    /** Returns the selected nodes that the run has not seen down yet, and that neither a person nor the plan leaves on. */
    static List<NodeToPowerOff> stillOn(Run run, ShutdownPlan plan) {
        ShutdownRecord record = ShutdownMemo.read(run);
        Set<String> exempt =
                run.participants().exemptFrom(plan.coversOneNode() ? RunPart.SINGLE_POWER_OFF : RunPart.POWER_OFF);
        return select(plan, run.input("group"), run.inputs().getOrDefault("position", "")).stream()
                .filter(node -> !record.isStopped(node.node()) && !exempt.contains(node.node()))
                .toList();
    }

    /**
     * @param group {@code extras}, {@code masters} or {@code backend}
     * @param position for masters, the place in the order of the plan, from 0; ignored otherwise
     * @return empty if the plan has no extras or no backends, which is not an error
     * @throws StepRefusedException if the group or the position is invalid; a missing selection never means all nodes
     */
    static List<NodeToPowerOff> select(ShutdownPlan plan, String group, String position) {
        if (plan.coversOneNode()) {
            return singleNode(plan);
        }
        return switch (group) {
            case "extras" -> plan.extras();
            case "backend" -> plan.backends();
            case "masters" -> List.of(master(plan.masters(), position, SKIPPING));
            default ->
                throw refusal("The group is '%s', expected extras, masters or backend.".formatted(group), SKIPPING);
        };
    }

    private static List<NodeToPowerOff> singleNode(ShutdownPlan plan) {
        List<NodeToPowerOff> one =
                Stream.concat(plan.extras().stream(), plan.masters().stream()).toList();
        if (one.size() != 1) {
            String text = "The plan for the node %s has %d nodes to power off, expected one.";
            throw refusal(text.formatted(plan.server(), one.size()), SKIPPING);
        }
        return one;
    }

    /**
     * One master by its place in the order of a plan.
     *
     * @param skipping what skipping would mean
     * @throws StepRefusedException if there is no such place
     */
    public static <T> T master(List<T> masters, String position, String skipping) {
        int place;
        try {
            place = Integer.parseInt(position);
        } catch (NumberFormatException e) {
            throw refusal("The position is '%s', expected a number.".formatted(position), skipping);
        }
        if (place < 0 || place >= masters.size()) {
            throw refusal(
                    "The position is %d, but the plan has %d masters.".formatted(place, masters.size()), skipping);
        }
        return masters.get(place);
    }

    public static StepRefusedException refusal(String text, String skipping) {
        return new StepRefusedException(
                Failure.of(NO_NODE_SELECTED, Step.nameOf(SelectNodes.class), "No node was selected. " + text)
                        .withSkipMeaning(skipping));
    }
}
