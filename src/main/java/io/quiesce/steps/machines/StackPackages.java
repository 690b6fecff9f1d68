package io.quiesce.steps.machines;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.support.JavaStack;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Names the packages that a patch must leave alone, and those that it may remove. Thread-safe. */
@Component
public final class StackPackages {

    private final List<JavaStack> stacks;
    private final DeployedDiagram diagrams;

    StackPackages(List<JavaStack> stacks, DeployedDiagram diagrams) {
        this.stacks = stacks;
        this.diagrams = diagrams;
    }

    /** Returns the limits that the approved plan sets for the patch of a node. */
    public Patch.Limits findLimits(Run run, String node) {
        List<String> removable = run.findPlan().filter(plan -> plan.approvedBy() != null).stream()
                .flatMap(plan -> plan.findings().stream())
                .filter(finding -> PatchCode.REMOVES.id().equals(finding.code())
                        && NodeSelector.namesIn(finding.subject()).contains(node))
                .flatMap(finding -> finding.values().getOrDefault("package", List.of()).stream())
                .toList();
        return new Patch.Limits(findPatterns(run), removable);
    }

    /** Returns patterns of names: those built into the stack, and those of its {@code stack.yml}. */
    public List<String> findPatterns(Run run) {
        String stack = run.cluster().stack().id();
        Stream<String> builtIn = stacks.stream()
                .filter(declared -> declared.stack().id().equals(stack))
                .flatMap(declared -> declared.packages().stream());
        Stream<String> described = diagrams.readForRun(run.id()).runbook().stackFiles().description(stack).stream()
                .flatMap(text -> StackFile.read(text).packages().stream());
        return Stream.concat(builtIn, described).toList();
    }
}
