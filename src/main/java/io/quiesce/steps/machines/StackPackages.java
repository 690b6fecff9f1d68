package io.quiesce.steps.machines;

import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Names the packages that a patch must leave alone, and those that it may remove. Thread-safe. */
@Component
public final class StackPackages {

    private final List<StackSupport> stacks;
    private final DeployedDiagram diagrams;
    private final Plans plans;

    StackPackages(List<StackSupport> stacks, DeployedDiagram diagrams, Plans plans) {
        this.stacks = stacks;
        this.diagrams = diagrams;
        this.plans = plans;
    }

    /** Returns the limits that the approved plan sets for the patch of a node. */
    public Patch.Limits findLimits(StepContext context, String node) {
        List<String> removable = plans.find(context.runId()).filter(plan -> plan.approvedBy() != null).stream()
                .flatMap(plan -> plan.findings().stream())
                .filter(finding -> PatchCode.REMOVES.id().equals(finding.code())
                        && finding.subject().equals(node))
                .flatMap(finding -> finding.values().getOrDefault("package", List.of()).stream())
                .toList();
        return new Patch.Limits(findPatterns(context), removable);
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
