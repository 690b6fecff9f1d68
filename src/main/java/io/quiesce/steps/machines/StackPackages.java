package io.quiesce.steps.machines;

import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Names the packages of a run's stack, which a patch must leave alone. Thread-safe. */
@Component
public final class StackPackages {

    private final List<StackSupport> stacks;
    private final DeployedDiagram diagrams;

    StackPackages(List<StackSupport> stacks, DeployedDiagram diagrams) {
        this.stacks = stacks;
        this.diagrams = diagrams;
    }

    /** Returns patterns of names: those built into the stack, and those of its {@code stack.yml}. */
    public List<String> findPatterns(StepContext context) {
        String stack = context.cluster().stack().id();
        Stream<String> builtIn = stacks.stream()
                .filter(support -> support.stack().id().equals(stack))
                .flatMap(support -> support.packages().stream());
        Stream<String> described =
                diagrams.readForRun(context.runId()).runbook().stackFiles().description(stack).stream()
                        .flatMap(text -> StackFile.read(text).packages().stream());
        return Stream.concat(builtIn, described).toList();
    }
}
