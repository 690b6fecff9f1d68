package io.quiesce.steps.support;

import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.StepRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Resolves a step's {@code nodes} input to nodes of the cluster whose lock the run holds. */
@Described.Part(
        inputs =
                @Described.Input(
                        name = "nodes",
                        label = "Nodes",
                        group = "Where",
                        text = InputHelp.NODES + " Empty: the nodes that the call of this phase names.",
                        kind = InputKind.NODES,
                        ofCall = true))
public final class ChosenNodes {

    private ChosenNodes() {}

    /**
     * Returns the selected nodes, minus those left out at the start of the run. The result may be empty.
     *
     * @throws StepRefusedException if the {@code nodes} input itself selects no node; an empty input never means all
     */
    public static List<Target> select(Run run) {
        return select(run, RunScope.of(run));
    }

    public static List<Target> select(Run run, RunScope scope) {
        String selector = run.inputs().getOrDefault("nodes", "");
        Optional<String> refusal = scope.refusal(selector);
        if (refusal.isPresent()) {
            throw new StepRefusedException(
                    Failure.of(NO_NODE_SELECTED, "Select nodes", "No node was selected. " + refusal.get())
                            .withSkipMeaning("Nothing is done."));
        }
        return scope.targets(scope.remainingNodes(selector));
    }

    /** Like {@link #select}, but also omits the nodes that are exempt from this part. */
    public static List<Target> takingPartIn(RunPart part, Run run) {
        Set<String> without = run.participants().exemptFrom(part);
        return select(run).stream()
                .filter(target -> !without.contains(target.node()))
                .toList();
    }
}
