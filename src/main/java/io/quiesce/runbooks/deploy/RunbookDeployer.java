package io.quiesce.runbooks.deploy;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.StacksWithoutRunbook;
import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.folder.ProcessFiles;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.ScriptStack;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Deploys the runbooks at startup, before the web server accepts requests. Runbooks in the watched folder replace
 * shipped ones. A runbook that breaks a rule is logged and keeps its last version. It must not hold up active runs or
 * the other runbooks. A change of the inventory deploys again, for its stacks and the lists in the start forms.
 */
@Component
public final class RunbookDeployer implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(RunbookDeployer.class);

    private final ShippedFiles shipped;
    private final WatchedFolder watched;
    private final RunbookDeployments deployments;
    private final FolderRefusals folderRefusals;
    private final Inventory inventory;
    private final ShippedStacks stacks;
    private volatile boolean started;

    /** Read once at startup; later changes to the shipped files are ignored. */
    private volatile List<Runbook> shippedRunbooks = List.of();

    private volatile List<FolderRefusal> shippedFaults = List.of();

    RunbookDeployer(
            ShippedFiles shipped,
            WatchedFolder watched,
            RunbookDeployments deployments,
            FolderRefusals folderRefusals,
            Inventory inventory,
            ShippedStacks stacks) {
        this.shipped = shipped;
        this.watched = watched;
        this.deployments = deployments;
        this.folderRefusals = folderRefusals;
        this.inventory = inventory;
        this.stacks = stacks;
    }

    @Override
    public void start() {
        parsingOnce(this::deployAll);
        inventory.onChange(() -> parsingOnce(() -> deploy(watched::deployAgain)));
        started = true;
    }

    @Override
    public void stop() {
        started = false;
    }

    @Override
    public boolean isRunning() {
        return started;
    }

    /** Starts before the web server, which is in one of the last phases. */
    @Override
    public int getPhase() {
        return 0;
    }

    /** Returns the stacks that the shipped runbooks name, whether the inventory has them or not. */
    public List<String> shippedStacks() {
        return Stream.concat(shippedRunbooks.stream().flatMap(runbook -> runbook.stack().stream()), stacks.names())
                .distinct()
                .toList();
    }

    void deployAll() {
        RunbookFiles diagrams = shipped.readDiagrams();
        RunbookFiles forms = shipped.readForms();
        RunbookFiles scripts = shipped.readScripts();
        ProcessFiles processes = ProcessFiles.among(diagrams.texts(), shipped.folder());
        List<FolderRefusal> refused = new ArrayList<>(diagrams.faults());
        refused.addAll(forms.faults());
        refused.addAll(scripts.faults());
        refused.addAll(processes.faults());
        List<Runbook> all = Runbook.among(
                processes.diagrams(),
                forms.texts(),
                ScriptStack.scriptsFor(processes.diagrams().values(), scripts.texts()));
        if (all.isEmpty() && refused.isEmpty()) {
            throw new IllegalStateException(
                    "there is no runbook in " + shipped.folder().toAbsolutePath());
        }
        shippedRunbooks = all;
        stacks.offer(processes.diagrams(), forms.texts(), scripts.texts());
        shippedFaults = refused;
        deploy(watched::deployAtStart);
    }

    private void deploy(Runnable watchedFolder) {
        Set<String> inWatchedFolder = watched.runbooks();
        List<FolderRefusal> refused = new ArrayList<>(shippedFaults);
        List<Runbook> runbooks = new ArrayList<>(shippedRunbooks.stream()
                .filter(runbook -> runbook.isOfUseIn(inventory))
                .toList());
        for (Runbook made : stacks.runbooks(refused)) {
            runbooks.removeIf(other -> other.id().equals(made.id()));
            runbooks.add(made);
        }
        // shipped runbooks go first, because those in the watched folder may call them
        runbooks.stream()
                .filter(runbook -> !inWatchedFolder.contains(runbook.id()))
                .forEach(runbook -> settle(
                        runbook, deployments.deploy(DeploymentSource.SHIPPED, runbook, runbook.resources()), refused));
        watchedFolder.run();
        runbooks.stream()
                .filter(runbook -> inWatchedFolder.contains(runbook.id()))
                .forEach(runbook -> settle(runbook, deployments.deployUnlessOverridden(runbook), refused));
        folderRefusals.replace(DeploymentSource.SHIPPED, refused);
        StacksWithoutRunbook.sentences(inventory, deployments.startableIds(), shippedStacks())
                .forEach(sentence -> log.warn("{}", sentence));
    }

    private void settle(Runbook runbook, DeploymentOutcome outcome, List<FolderRefusal> refused) {
        if (outcome instanceof DeploymentOutcome.Undeployable refusal) {
            refused.add(FolderRefusal.ofRunbook(runbook.id(), shipped.folder(), refusal.why()));
        } else if (outcome instanceof DeploymentOutcome.RetryLater later) {
            throw later.why();
        }
    }

    private static void parsingOnce(Runnable task) {
        DiagramText.parsingOnce(() -> {
            task.run();
            return true;
        });
    }
}
