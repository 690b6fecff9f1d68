package io.quiesce.runbooks.deploy;

import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.ScriptStack;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Makes the runbooks of the shipped {@link ScriptStack}s that the inventory uses. Thread-safe. */
@Component
final class ShippedStacks {

    private static final Logger log = LoggerFactory.getLogger(ShippedStacks.class);

    private final ShippedFiles shipped;
    private final WatchedFolder watched;
    private final DeployedRunbooks deployed;
    private final DeployedDiagram diagrams;
    private final Inventory inventory;
    private volatile Offer offer = new Offer(List.of(), Map.of(), Map.of(), Map.of());

    ShippedStacks(
            ShippedFiles shipped,
            WatchedFolder watched,
            DeployedRunbooks deployed,
            DeployedDiagram diagrams,
            Inventory inventory) {
        this.shipped = shipped;
        this.watched = watched;
        this.deployed = deployed;
        this.diagrams = diagrams;
        this.inventory = inventory;
    }

    private record Offer(
            List<ScriptStack> stacks,
            Map<String, String> diagrams,
            Map<String, String> forms,
            Map<String, String> scripts) {}

    /** Takes the shipped files, as they are at the start. */
    void offer(Map<String, String> drawn, Map<String, String> forms, Map<String, String> scripts) {
        offer = new Offer(ScriptStack.among(scripts, drawn.values()), drawn, forms, scripts);
    }

    Stream<String> names() {
        return offer.stacks().stream().map(ScriptStack::name);
    }

    /** @param refused receives the stacks that have faults */
    List<Runbook> runbooks(List<FolderRefusal> refused) {
        List<Runbook> runbooks = new ArrayList<>();
        for (ScriptStack stack : offer.stacks()) {
            stack.refusal(shipped.folder()).ifPresent(refused::add);
            if (inventory.clusters().stream()
                            .anyMatch(cluster -> cluster.stack().id().equals(stack.name()))
                    && !isReplaced(stack)) {
                runbooks.addAll(runbooksOf(stack));
            }
        }
        return runbooks;
    }

    /** An edited diagram of the same name among the shipped ones wins. */
    private List<Runbook> runbooksOf(ScriptStack stack) {
        Map<String, String> drawn = stack.diagrams();
        Set<String> made = new HashSet<>(drawn.keySet());
        Map<String, String> forms = stack.forms();
        drawn.putAll(offer.diagrams());
        forms.putAll(offer.forms());
        return Runbook.among(drawn, forms, offer.scripts()).stream()
                .filter(runbook -> made.contains(runbook.id() + ".bpmn"))
                .toList();
    }

    /**
     * Whether the user has their own stack of this name. The shipped one is then not deployed, so that a power failure
     * cannot start a shutdown runbook that the user has never seen.
     */
    private boolean isReplaced(ScriptStack stack) {
        Map<String, String> folder = watched.texts();
        if (folder.keySet().stream().anyMatch(path -> path.endsWith(stack.folder() + ScriptStack.DESCRIPTION))) {
            return true;
        }
        List<String> texts = new ArrayList<>(folder.values());
        texts.addAll(offer.diagrams().values());
        deployed.latestVersionsOf(stack.name())
                .forEach(version -> diagrams.filesOf(version).values().forEach(file -> texts.add(file.text())));
        boolean isOwn =
                texts.stream().anyMatch(stack::isDrawnIn) && texts.stream().noneMatch(stack::hasMade);
        if (isOwn) {
            log.info(
                    "The shipped stack {} is not deployed, because there are other runbooks of that name. To use it, copy {} into the folder of quiesce.runbooks.",
                    stack.name(),
                    stack.folder());
        }
        return isOwn;
    }
}
