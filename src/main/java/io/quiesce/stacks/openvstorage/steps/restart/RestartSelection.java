package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.shutdown.PowerOffSelection;
import java.util.List;

/** Selects the nodes of a plan to switch on: all backends, all extras, or one master by its position. Pure. */
@Described.Part(
        inputs = {
            @Described.Input(
                    name = "group",
                    label = "Nodes of the plan",
                    text = "Which nodes of the approved plan are meant. ${group}: as the caller of the phase "
                            + "says.",
                    kind = InputKind.CHOICE,
                    required = true,
                    defaultValue = "${group}",
                    choices = {"backends", "masters", "extras"}),
            @Described.Input(
                    name = "position",
                    label = "Place in the order",
                    text = "For masters, which go one at a time: the position in the plan, counted from 0.",
                    kind = InputKind.NUMBER,
                    variable = true)
        })
final class RestartSelection {

    private static final String SKIPPING = "No node is switched on.";

    private RestartSelection() {}

    static List<Target> select(RestartPlan plan, Run run) {
        return select(plan, run.input("group"), run.inputs().getOrDefault("position", ""));
    }

    /**
     * @param group {@code backends}, {@code masters} or {@code extras}
     * @param position for masters, the place in the order of the plan, from 0; ignored otherwise
     * @return empty if the plan has no backends or no extras, which is not an error
     * @throws StepRefusedException if the group or the position is invalid; a missing selection never means all nodes
     */
    static List<Target> select(RestartPlan plan, String group, String position) {
        List<String> nodes = switch (group) {
            case "backends" -> plan.backends();
            case "extras" -> plan.extras();
            case "masters" -> List.of(PowerOffSelection.master(plan.masters(), position, SKIPPING));
            default ->
                throw PowerOffSelection.refusal(
                        "The group is '%s', expected backends, masters or extras.".formatted(group), SKIPPING);
        };
        return Target.listOf(plan.cluster(), nodes);
    }
}
