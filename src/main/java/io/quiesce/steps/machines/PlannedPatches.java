package io.quiesce.steps.machines;

import static io.quiesce.inventory.RebootSettings.AUTO;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.lock.NodeReboots.Baseline;
import io.quiesce.run.step.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The pre-flight check of the nodes that a run patches. Stores the versions of their stack's packages. */
@Component
record PlannedPatches(NodeReboots reboots, StackPackages stackPackages) {

    List<Finding> findings(Run run, List<Target> targets) {
        List<String> packages = stackPackages.findPatterns(run);
        List<Finding> findings = new ArrayList<>();
        List<Target> automatic = targets.stream()
                .filter(target -> run.cluster().rebootOf(target.node()).patch().equals(Optional.of(AUTO)))
                .toList();
        run.nodes(automatic)
                .ifAny()
                .ask(target -> Patch.preview(target, packages, run.runner()))
                .forEach((target, preview) -> findings.addAll(previewFindings(target.node(), preview)));
        if (!packages.isEmpty() && !targets.isEmpty()) {
            run.nodes(targets)
                    .ask(target -> Patch.installed(target, packages, run.runner()))
                    .forEach((target, installed) -> {
                        if (installed instanceof Reading.NotRead<List<String>> unknown) {
                            findings.add(Finding.blocks(target.node(), PatchCode.PACKAGES_UNKNOWN, unknown.why()));
                        } else {
                            reboots.saveBaseline(
                                    run.id(), target.node(), Baseline.STACK_PACKAGES, installed.orElseThrow());
                        }
                    });
        }
        return findings;
    }

    private static List<Finding> previewFindings(String node, Reading<Patch.Preview> reading) {
        if (reading instanceof Reading.NotRead<Patch.Preview> unknown) {
            return List.of(Finding.informs(node, PatchCode.NOT_TRIED, unknown.why()));
        }
        Patch.Preview preview = reading.orElseThrow();
        if (preview.manager().isEmpty()) {
            return List.of(Finding.blocks(node, PatchCode.NO_PACKAGE_MANAGER));
        }
        Finding command = Finding.informs(
                node, PatchCode.AUTO_COMMAND, preview.manager().get().patchLine());
        if (preview.dryRun() instanceof Reading.NotRead<Patch.DryRun> unknown) {
            return List.of(command, Finding.informs(node, PatchCode.NOT_TRIED, unknown.why()));
        }
        Patch.DryRun dryRun = preview.dryRun().orElseThrow();
        if (!dryRun.touched().isEmpty()) {
            return List.of(command, Finding.blocks(node, PatchCode.TOUCHES_STACK, dryRun.touched()));
        }
        // one finding each, so that consent still covers a later plan that removes fewer
        return Stream.concat(
                        Stream.of(command),
                        dryRun.lost().stream().map(name -> Finding.needsConsent(node, PatchCode.REMOVES, name)))
                .toList();
    }
}
