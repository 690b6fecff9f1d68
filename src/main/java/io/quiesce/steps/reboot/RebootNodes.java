package io.quiesce.steps.reboot;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Failure;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.SharedSteps;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Says which nodes the steps of a reboot work on, and whether their stack lets them go. Thread-safe. */
@Component
final class RebootNodes {

    /** A node that a person skips at one of these steps is left out of both. */
    private static final Set<String> PHASE = Set.of(SharedSteps.PATCH_HOSTS, SharedSteps.REBOOT_HOSTS);

    private final ChosenNodes nodes;
    private final List<StackSupport> stacks;

    RebootNodes(ChosenNodes nodes, List<StackSupport> stacks) {
        this.nodes = nodes;
        this.stacks = stacks;
    }

    List<Target> of(StepContext context) {
        return nodes.withoutSkipped(context, PHASE);
    }

    boolean isAnySkipped(StepContext context) {
        return of(context).size() < nodes.of(context).size();
    }

    /** Returns why the nodes are still in service. Skipping this failure leaves them as they are. */
    Optional<Failure> veto(StepContext context, String step, List<Target> going) {
        return going.isEmpty()
                ? Optional.empty()
                : stacks.stream()
                        .flatMap(stack -> stack.owedBeforeReboot(context, going).stream())
                        .findFirst()
                        .map(failure -> failure.about(
                                step, going.stream().map(Target::node).toList()));
    }
}
