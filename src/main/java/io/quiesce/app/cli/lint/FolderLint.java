package io.quiesce.app.cli.lint;

import io.quiesce.app.cli.inventory.BuiltInStacks;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Schedule;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.Stack;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.DryDeployment;
import io.quiesce.runbooks.deploy.DeploymentCheck;
import io.quiesce.runbooks.folder.FolderFiles;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.folder.FolderRunbook;
import io.quiesce.runbooks.folder.FolderRunbooks;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.steps.lifecycle.KnownRunbooks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * The result of applying the server's deployment rules to a folder of runbooks.
 *
 * @param runbooks the ids of the runbooks that were checked
 * @param violations each names its file by the path within the folder
 * @param refusals files that were refused before the rules could be applied
 */
record FolderLint(List<String> runbooks, List<Violation> violations, List<FolderRefusal> refusals) {

    /** @param inventory if it is empty, every stack is taken to exist, and selections of nodes are not looked up */
    static FolderLint of(Path folder, Optional<Inventory> inventory) throws IOException {
        // not the common pool: its threads have a class loader that does not see into the jar
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            return of(folder, inventory, threads);
        } finally {
            threads.shutdown();
        }
    }

    private static FolderLint of(Path folder, Optional<Inventory> inventory, Executor threads) throws IOException {
        CompletableFuture<StepCatalogue> steps = CompletableFuture.supplyAsync(StepCatalogue::ofProduct, threads);
        ShippedFiles shipped = ShippedFiles.inJar();
        steps.thenAcceptAsync(catalogue -> warmUp(catalogue, shipped), threads);
        FolderFiles files = FolderFiles.readAll(folder);
        FolderRunbooks found = shipped.completing(files);
        List<Runbook> runbooks = found.runbooks().stream()
                .filter(one -> !one.isMadeFromScripts()
                        || inventory.map(one.runbook()::isOfUseIn).orElse(true))
                .map(FolderRunbook::runbook)
                .toList();
        List<String> ids = runbooks.stream().map(Runbook::id).sorted().toList();

        DryDeployment deployment = deployment(steps.join(), shipped, inventory, ids);
        List<CompletableFuture<List<Violation>>> checks = runbooks.stream()
                .map(runbook -> CompletableFuture.supplyAsync(() -> deployment.violations(runbook), threads))
                .toList();
        List<Violation> violations = checks.stream()
                .flatMap(check -> check.join().stream())
                .map(violation -> located(violation, files))
                .distinct()
                .sorted(Comparator.comparing(Violation::file))
                .toList();
        return new FolderLint(
                ids,
                violations,
                Stream.concat(found.faults().stream(), found.syntaxErrors().stream())
                        .toList());
    }

    private static DryDeployment deployment(
            StepCatalogue steps, ShippedFiles shipped, Optional<Inventory> inventory, List<String> ids) {
        Inventory nodes = inventory.orElseGet(() -> new Inventory(List.of()));
        KnownRunbooks known = new KnownRunbooks(BuiltInStacks.declared(), inventory.orElseGet(() -> withStacksOf(ids)));
        return new DryDeployment(new DeploymentCheck(new RunbookRules(steps, nodes, known), shipped), nodes);
    }

    /** Loading the rules and the parsers takes as long as reading the folder, so another core does it meanwhile. */
    private static void warmUp(StepCatalogue steps, ShippedFiles shipped) {
        Map<String, String> diagrams = new HashMap<>(shipped.readDiagrams().texts());
        diagrams.keySet().retainAll(Set.of("hosts-shutdown.bpmn"));
        DryDeployment deployment = deployment(steps, shipped, Optional.empty(), List.of());
        Runbook.among(diagrams, shipped.readForms().texts(), Map.of()).forEach(deployment::violations);
    }

    /** Returns an inventory with an empty cluster or site for the first word of each id. */
    private static Inventory withStacksOf(List<String> runbooks) {
        List<Cluster> clusters = new ArrayList<>();
        List<Site> sites = new ArrayList<>();
        for (String id : runbooks) {
            String word = id.split("-", -1)[0];
            if (Site.STACK.ownsRunbook(id)) {
                sites.add(new Site("any", List.of(), Schedule.NONE, Optional.empty()));
            } else if (Stack.isWord(word) && BuiltInStacks.stacks().stream().noneMatch(Stack.called(word)::overlaps)) {
                clusters.add(new Cluster("any", Stack.called(word), List.of(), List.of()));
            }
        }
        return new Inventory(clusters, sites);
    }

    /**
     * Replaces the file's path in the deployment, such as {@code processes/x.bpmn}, with its real path in the folder.
     */
    private static Violation located(Violation violation, FolderFiles files) {
        String name = violation.file().replaceFirst("^(processes|forms)/", "");
        String file = List.of(name, "processes/" + name, "forms/" + name).stream()
                .filter(files.contents()::containsKey)
                .findFirst()
                .orElse(violation.file() + " (shipped)");
        return new Violation(file, violation.element(), violation.rule(), violation.problem(), violation.remedy());
    }
}
