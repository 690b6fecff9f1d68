package io.quiesce.runbooks.deploy;

import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.folder.FolderFileContent;
import io.quiesce.runbooks.folder.FolderFiles;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.folder.FolderRunbook;
import io.quiesce.runbooks.folder.FolderRunbooks;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Deploys the runbooks that are put into a folder while the application runs. Polls the file contents every few
 * seconds, and acts only when two polls agree, because a copy may still be in progress. A refused runbook is tried
 * again when something in the folder changes. Thread-safe.
 */
@Component
final class WatchedFolder {

    private static final Logger log = LoggerFactory.getLogger(WatchedFolder.class);

    private final Optional<Path> folder;
    private final ShippedFiles shipped;
    private final RunbookDeployments deployments;
    private final FolderRefusals folderRefusals;
    private final Inventory inventory;
    private final RemovedRunbooks removed;

    /** The file digests of the last poll; empty before the first poll. */
    private Optional<Map<String, String>> lastPoll = Optional.empty();

    /** The file digests when the folder was last processed completely. */
    private Map<String, String> lastProcessed = Map.of();

    /** The runbooks that need no further deployment, each with the digest of its files. */
    private Map<String, String> settled = Map.of();

    private List<FolderRefusal> refused = List.of();

    /**
     * Watches a folder, or none if its name is empty.
     *
     * @throws UnusableFolderException if it is not there or cannot be read
     */
    WatchedFolder(
            @Value("${quiesce.runbooks:}") String folder,
            ShippedFiles shipped,
            RunbookDeployments deployments,
            FolderRefusals folderRefusals,
            Inventory inventory,
            RemovedRunbooks removed) {
        this.folder = folder.isBlank() ? Optional.empty() : Optional.of(FolderFiles.require(folder));
        this.shipped = shipped;
        this.deployments = deployments;
        this.folderRefusals = folderRefusals;
        this.inventory = inventory;
        this.removed = removed;
    }

    /** Returns the ids of the runbooks in the folder, whether they can be deployed or not. */
    synchronized Set<String> runbooks() {
        return read().stream()
                .flatMap(files -> runbooksIn(files).runbooks().stream())
                .map(candidate -> candidate.runbook().id())
                .collect(Collectors.toSet());
    }

    /** Reads the folder for the first time, and deploys without waiting for a second poll. */
    synchronized void deployAtStart() {
        read().ifPresent(files -> {
            lastPoll = Optional.of(files.digests());
            FolderRunbooks found = deployRunbooks(files);
            if (found.runbooks().isEmpty()) {
                log.warn(
                        "There is no runbook (*.bpmn) in {} or its subfolder processes yet. Watching for changes.",
                        files.folder());
            }
        });
    }

    /** Deploys all runbooks again where the inventory makes a difference, unless files are just being copied. */
    synchronized void deployAgain() {
        settled = Map.of();
        lastProcessed = Map.of();
        Optional<Map<String, String>> before = lastPoll;
        read().filter(files -> before.equals(Optional.of(files.digests()))).ifPresent(this::deployRunbooks);
    }

    @Scheduled(fixedDelayString = "${quiesce.runbooks-every:PT3S}")
    synchronized void poll() {
        if (lastPoll.isEmpty()) {
            return;
        }
        read().ifPresent(files -> {
            Map<String, String> now = files.digests();
            boolean unchanged = lastPoll.filter(now::equals).isPresent();
            lastPoll = Optional.of(now);
            if (unchanged && !now.equals(lastProcessed)) {
                deployRunbooks(files);
            }
        });
    }

    private Optional<FolderFiles> read() {
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try {
            FolderFiles files = FolderFiles.readAll(folder.get());
            folderRefusals.replace(DeploymentSource.WATCHED, refused);
            return Optional.of(files);
        } catch (IOException away) {
            List<FolderRefusal> all = new ArrayList<>(refused);
            all.add(new FolderRefusal(
                    "The folder %s (quiesce.runbooks) cannot be read".formatted(folder.get()),
                    List.of(away + ". Deployed runbooks stay in use. Quiesce retries every few seconds.")));
            folderRefusals.replace(DeploymentSource.WATCHED, all);
            return Optional.empty();
        }
    }

    /** Silently skips script stacks that no cluster uses, because people often copy all shipped scripts. */
    private FolderRunbooks runbooksIn(FolderFiles files) {
        FolderRunbooks found = shipped.completing(files);
        return new FolderRunbooks(
                found.runbooks().stream()
                        .filter(one -> !one.isMadeFromScripts() || one.runbook().isOfUseIn(inventory))
                        .toList(),
                found.faults());
    }

    /** Returns the texts of the folder's diagrams, forms and scripts, by their paths in it. */
    synchronized Map<String, String> texts() {
        Map<String, String> texts = new TreeMap<>();
        read().ifPresent(files -> files.contents()
                .forEach((path, content) ->
                        texts.put(path, content instanceof FolderFileContent.DecodedText text ? text.text() : "")));
        return texts;
    }

    private FolderRunbooks deployRunbooks(FolderFiles files) {
        FolderRunbooks found = runbooksIn(files);
        Map<String, String> nowSettled = new TreeMap<>();
        List<FolderRefusal> nowRefused = new ArrayList<>(found.faults());
        nowRefused.addAll(found.syntaxErrors());
        boolean complete = true;
        for (FolderRunbook candidate : found.runbooks()) {
            String id = candidate.runbook().id();
            DeploymentOutcome outcome = deployUnlessSettled(candidate, files.folder());
            if (outcome instanceof DeploymentOutcome.UpToDate) {
                nowSettled.put(id, Digests.digestFiles(candidate.files()));
            } else if (outcome instanceof DeploymentOutcome.Undeployable refusal) {
                nowRefused.add(FolderRefusal.ofRunbook(id, files.folder(), refusal.why()));
            } else if (outcome instanceof DeploymentOutcome.RetryLater later) {
                complete = false;
                log.debug("the runbook {} is tried again at the next poll", id, later.why());
            }
        }
        removed.retireAllBut(id ->
                found.runbooks().stream().anyMatch(one -> one.runbook().id().equals(id))
                        || files.contents().values().stream()
                                .anyMatch(file -> file instanceof FolderFileContent.DecodedText text
                                        && text.text().contains("process id=\"%s\"".formatted(id))));
        settled = nowSettled;
        refused = nowRefused;
        folderRefusals.replace(DeploymentSource.WATCHED, refused);
        if (complete) {
            lastProcessed = files.digests();
        }
        return found;
    }

    private DeploymentOutcome deployUnlessSettled(FolderRunbook candidate, Path place) {
        String id = candidate.runbook().id();
        if (Digests.digestFiles(candidate.files()).equals(settled.get(id))) {
            return new DeploymentOutcome.UpToDate(false);
        }
        DeploymentOutcome outcome =
                deployments.deploy(DeploymentSource.WATCHED, candidate.runbook(), candidate.files());
        if (outcome instanceof DeploymentOutcome.UpToDate done && done.deployed()) {
            log.info("the runbook {} in {} is deployed", id, place);
        }
        return outcome;
    }
}
