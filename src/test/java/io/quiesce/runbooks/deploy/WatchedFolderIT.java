package io.quiesce.runbooks.deploy;

import static io.quiesce.runbooks.EngineRest.byFileName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.TemplateRunbook;
import io.quiesce.runbooks.folder.FolderRefusal;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.support.InEngine;
import io.quiesce.support.OutputCapture;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runbooks in a folder are deployed at the start and while the application runs, each once. The tests simulate a start
 * with a new {@link WatchedFolder}.
 */
@InEngine
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:watched-folder;DB_CLOSE_DELAY=-1",
            "quiesce.runbooks-every=PT0.3S"
        })
@ExtendWith(OutputCapture.class)
// no other class uses this application, which would go on polling
@DirtiesContext
@Tag(Part.STORIES)
class WatchedFolderIT {

    private static final String ASSESS = "vxvm-assess-recovery";
    private static final String REJOIN = "vxvm-rejoin";
    private static final String CHECK = "open-vstorage-health-check";
    private static final String RESTART = "open-vstorage-restart";
    private static final String SCRIPT = "scripts/ceph/set-noout.py";
    private static final String STOP = "open-vstorage-stop-server";

    /** Watched by the application. */
    @TempDir
    static Path watched;

    /** Scanned only when a test asks for it. */
    @TempDir
    Path folder;

    @Autowired
    private ShippedStacks stacks;

    @Autowired
    private RemovedRunbooks removed;

    @Autowired
    RepositoryService repository;

    @Autowired
    RunbookDeployments deployments;

    @Autowired
    RunbookDeployer deployer;

    @Autowired
    ShippedFiles shipped;

    @Autowired
    DeployedRunbooks memory;

    @Autowired
    VersionHistory history;

    @Autowired
    ReleasedEdits released;

    @Autowired
    PlatformTransactionManager transactions;

    @Autowired
    IdentityService identities;

    @LocalServerPort
    int port;

    private final FolderRefusals folderRefusals = new FolderRefusals();

    private EngineRest rest;

    @DynamicPropertySource
    static void folder(DynamicPropertyRegistry properties) throws IOException {
        write(watched, REJOIN + ".bpmn", named(text(REJOIN), "Bring it back"));
        properties.add("quiesce.runbooks", watched::toString);
    }

    @BeforeEach
    void open() {
        rest = new EngineRest(port, identities);
    }

    @Test
    void atTheStartARunbookThereReplacesTheShippedOne() {
        ProcessDefinition rejoin = active(REJOIN);

        assertThat(rejoin.getName()).isEqualTo("Bring it back");
        assertThat(rejoin.getVersion()).isOne();
        assertThat(repository.getDeploymentResourceNames(rejoin.getDeploymentId()))
                .contains(
                        "processes/" + REJOIN + ".bpmn", "processes/join-cluster.bpmn", "forms/vxvm-rejoin-start.form");
    }

    @Test
    void aFaultyRunbookIsRefusedOnceUntilItIsMended(CapturedOutput log) throws IOException {
        String good = ASSESS + "-good";
        String bad = ASSESS + "-bad";

        write(watched, "processes/bad.bpmn", copy(ASSESS, bad).replace("${assessRecovery}", "${assesRecovery}"));
        write(watched, "processes/good.bpmn", copy(ASSESS, good));
        awaitNamed(good, "Veritas: assess an unclean leave");
        write(watched, "processes/good.bpmn", named(copy(ASSESS, good), "Assess again"));
        awaitNamed(good, "Assess again");

        String problem = "processes/bad.bpmn, Task_AssessRecovery [unknown-step]: There is no step named"
                + " 'assesRecovery'. Apply the template of a step to it.";
        assertThat(latest(bad)).isNull();
        assertThat(log.getAll())
                .containsOnlyOnce("The runbook " + bad + " in " + watched + " is not deployed:")
                .containsOnlyOnce(problem);
        assertThat(List.of(rest.front(), rest.frontForAnEditor()))
                .allSatisfy(front -> assertThat(front)
                        .contains(
                                "The runbook " + bad + " in " + watched + " is not deployed:",
                                problem.replace("'", "&#39;")));
        assertThat(rest.front()).contains(">Clusters<");
        assertThat(rest.frontForAnEditor()).doesNotContain(">Clusters<");

        write(watched, "processes/bad.bpmn", copy(ASSESS, bad));
        awaitNamed(bad, "Veritas: assess an unclean leave");
        await().atMost(Runs.PATIENCE).until(() -> !rest.front().contains(bad + " in "));
    }

    @Test
    void aRefusedChangeLeavesTheActiveVersionAlone() throws IOException {
        String id = ASSESS + "-changed";
        write(folder, "x.bpmn", copy(ASSESS, id));
        WatchedFolder look = started();
        ProcessDefinition before = active(id);

        write(folder, "x.bpmn", "<bpmn");
        looks(look, 3);

        assertThat(active(id).getId()).isEqualTo(before.getId());
        assertThat(folderRefusals.current()).singleElement().satisfies(refusal -> {
            assertThat(refusal.what()).isEqualTo("The runbook x.bpmn in " + folder + " is not deployed");
            assertThat(refusal.why())
                    .singleElement()
                    .asString()
                    .startsWith("processes/x.bpmn [unreadable-file]: This is not a BPMN diagram: ");
        });

        write(folder, "x.bpmn", copy(ASSESS, id));
        looks(look, 2);
        assertThat(active(id).getId()).isEqualTo(before.getId());
        assertThat(folderRefusals.current()).isEmpty();
    }

    @Test
    void aFileIsDeployedOnlyAfterItHasStoppedChanging() throws IOException {
        String id = ASSESS + "-growing";
        WatchedFolder look = started();

        write(folder, "x.bpmn", "<bpmn");
        look.poll();
        write(folder, "x.bpmn", copy(ASSESS, id));
        look.poll();
        assertThat(latest(id)).isNull();
        look.poll();

        assertThat(latest(id)).isNotNull();
        assertThat(folderRefusals.current()).isEmpty();
    }

    @Test
    void afterARestartOnlyAChangedFolderOverridesADeployment() throws IOException {
        String id = ASSESS + "-newer";
        write(folder, "x.bpmn", copy(ASSESS, id));
        started();
        byHand(ASSESS, named(copy(ASSESS, id), "By hand"));

        looks(started(), 2);
        assertThat(active(id).getName()).isEqualTo("By hand");

        write(folder, "x.bpmn", named(copy(ASSESS, id), "From the folder"));
        started();
        assertThat(active(id).getName()).isEqualTo("From the folder");
        assertThat(active(id).getVersion()).isEqualTo(3);
    }

    @Test
    void afterARestartUnchangedShippedRunbooksOverrideNothing() throws IOException {
        byHand(STOP, named(text(STOP), "Stop it by hand"));

        deployer.deployAll();

        assertThat(active(STOP).getName()).isEqualTo("Stop it by hand");
        assertThat(active(REJOIN).getName()).isEqualTo("Bring it back");
    }

    @Test
    void anotherInventoryReachesStartFormsButOverridesNobody() throws IOException {
        Runbook shutdown = Shipped.RUNBOOKS.stream()
                .filter(runbook -> runbook.id().equals("open-vstorage-shutdown"))
                .findFirst()
                .orElseThrow();
        StartForms otherLists = new StartForms(new Inventory(List.of()));
        RunbookDeployments withOtherInventory =
                new RunbookDeployments(repository, otherLists, memory, history, released, transactions);

        assertThat(deployed(deployments, shutdown)).isFalse();
        assertThat(deployed(withOtherInventory, shutdown)).isTrue();
        byHand(shutdown.id(), named(text(shutdown.id()), "By hand"));
        assertThat(deployed(deployments, shutdown)).isFalse();
        assertThat(active(shutdown.id()).getName()).isEqualTo("By hand");
    }

    @Test
    void anInternalErrorIsReportedAsAnUndeployableRunbook() {
        StartForms broken = new StartForms(null);

        DeploymentOutcome outcome = new RunbookDeployments(repository, broken, memory, history, released, transactions)
                .deploy(DeploymentSource.SHIPPED, Shipped.RUNBOOKS.get(0), Map.of());

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        DeploymentOutcome.Undeployable.class,
                        refused -> assertThat(refused.why())
                                .singleElement()
                                .asString()
                                .startsWith("Internal error: java.lang.NullPointerException"));
    }

    @Test
    void ofTwoEnginesOnlyOneDeploys() throws IOException {
        String id = ASSESS + "-shared";
        WatchedFolder one = started();
        WatchedFolder other = started();
        write(folder, "x.bpmn", copy(ASSESS, id));
        one.poll();
        other.poll();

        CompletableFuture.allOf(CompletableFuture.runAsync(one::poll), CompletableFuture.runAsync(other::poll))
                .join();
        // an engine that was told to retry later retries here
        one.poll();
        other.poll();

        assertThat(active(id).getVersion()).isOne();
        assertThat(folderRefusals.current()).isEmpty();
    }

    /** Otherwise both engines would deploy, if one deploys before the other has noticed. */
    @Test
    void theSlowerOfTwoEnginesIsToldThatTheOtherDeployed() {
        Digests digests = new Digests("files", "content");

        assertThatThrownBy(() -> new TransactionTemplate(transactions).executeWithoutResult(status -> {
                    assertThat(memory.findForUpdate(DeploymentSource.WATCHED, "raced"))
                            .isEmpty();
                    CompletableFuture.runAsync(() -> memory.insert(DeploymentSource.WATCHED, "raced", digests))
                            .join();
                    memory.insert(DeploymentSource.WATCHED, "raced", digests);
                }))
                .isInstanceOf(DuplicateKeyException.class);
    }

    @Test
    void aCallerDoesNotHideTheVersionThatSomebodyDeployed() throws IOException {
        byHand(CHECK, named(text(CHECK), "Check by hand"));
        write(folder, "restart.bpmn", named(text(RESTART), "Restart from the folder"));

        started();

        assertThat(active(RESTART).getName()).isEqualTo("Restart from the folder");
        assertThat(active(CHECK).getName()).isEqualTo("Check by hand");
    }

    @Test
    void theShippedRunbookStandsInUntilABrokenCopyIsMended() throws IOException {
        for (ProcessDefinition each = latest(ASSESS); each != null; each = latest(ASSESS)) {
            repository.deleteDeployment(each.getDeploymentId(), true);
        }
        write(folder, ASSESS + ".bpmn", text(ASSESS).replace("${assessRecovery}", "${assesRecovery}"));
        WatchedFolder look = new WatchedFolder(
                folder.toString(), shipped, deployments, folderRefusals, new Inventory(List.of()), removed);

        new RunbookDeployer(shipped, look, deployments, folderRefusals, new Inventory(List.of()), stacks).deployAll();
        assertThat(active(ASSESS).getName()).isEqualTo("Veritas: assess an unclean leave");
        assertThat(folderRefusals.current())
                .extracting(FolderRefusal::what)
                .containsExactly("The runbook " + ASSESS + " in " + folder + " is not deployed");

        write(folder, ASSESS + ".bpmn", named(text(ASSESS), "Mended"));
        looks(look, 2);
        assertThat(active(ASSESS).getName()).isEqualTo("Mended");
    }

    @Test
    void aRunbookStaysDeployedWhenItsFileOrFolderVanishes() throws IOException {
        String id = ASSESS + "-vanishing";
        Path moved = Files.createDirectory(folder.resolve("moved"));
        Path mount = Files.createDirectory(moved.resolve("mount"));
        write(mount, "x.bpmn", copy(ASSESS, id));
        WatchedFolder look = started(mount);

        Files.delete(mount.resolve("x.bpmn"));
        looks(look, 2);
        Files.delete(mount);
        looks(look, 2);
        assertThat(folderRefusals.current())
                .extracting(FolderRefusal::what)
                .containsExactly("The folder " + mount + " (quiesce.runbooks) cannot be read");
        Files.createDirectory(mount);
        write(mount, "x.bpmn", copy(ASSESS, id));
        looks(look, 2);

        assertThat(active(id).getVersion()).isOne();
        assertThat(folderRefusals.current()).isEmpty();
    }

    @Test
    void aChangedScriptRedeploysItsRunbook() throws IOException {
        String id = "plain-watched";
        write(folder, "x.bpmn", withShippedScript(id).get(id + ".bpmn"));
        WatchedFolder look = started();
        String first = active(id).getDeploymentId();

        write(folder, SCRIPT, "# Does nothing.");
        looks(look, 2);

        assertThat(scriptOf(active(id).getDeploymentId())).hasContent("# Does nothing.");
        assertThat(scriptOf(first)).hasContent(shipped.readScripts().texts().get(SCRIPT));
    }

    @Test
    void anUploadGetsTheShippedScriptsThatItLacks() throws IOException {
        var answer = rest.deploy("upload", withShippedScript("plain-uploaded"));

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(scriptOf(active("plain-uploaded").getDeploymentId()))
                .hasContent(shipped.readScripts().texts().get(SCRIPT));
    }

    /** Returns the diagrams and forms of a runbook, without the script that it names. */
    private static Map<String, String> withShippedScript(String id) {
        return Shipped.swapped(byFileName(TemplateRunbook.files(id)), id + ".bpmn", "systemctl stop cron", SCRIPT);
    }

    private InputStream scriptOf(String deployment) {
        return repository.getResourceAsStream(deployment, "processes/" + SCRIPT);
    }

    private static boolean deployed(RunbookDeployments by, Runbook runbook) {
        DeploymentOutcome outcome = by.deploy(DeploymentSource.SHIPPED, runbook, runbook.resources());
        assertThat(outcome).isInstanceOf(DeploymentOutcome.UpToDate.class);
        return ((DeploymentOutcome.UpToDate) outcome).deployed();
    }

    /** Scans the folder as a starting engine does. */
    private WatchedFolder started() {
        return started(folder);
    }

    private WatchedFolder started(Path place) {
        WatchedFolder look = new WatchedFolder(
                place.toString(), shipped, deployments, folderRefusals, new Inventory(List.of()), removed);
        look.deployAtStart();
        return look;
    }

    private static void looks(WatchedFolder look, int times) {
        Stream.generate(() -> look).limit(times).forEach(WatchedFolder::poll);
    }

    /** Deploys a diagram in place of that of a shipped runbook, by the Modeler's button. */
    private void byHand(String runbook, String diagram) throws IOException {
        Map<String, String> files = byFileName(Shipped.runbook(runbook));
        files.put(runbook + ".bpmn", diagram);

        var answer = rest.deploy("by hand", files);

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private static String text(String runbook) {
        return Shipped.runbook(runbook).get("processes/" + runbook + ".bpmn");
    }

    private static String copy(String runbook, String id) {
        return text(runbook).replace("\"" + runbook + "\"", "\"" + id + "\"");
    }

    private static String named(String diagram, String name) {
        return diagram.replaceFirst("(<bpmn:process [^>]*name=\")[^\"]*", "$1" + name);
    }

    private static void write(Path place, String name, String text) throws IOException {
        Path file = place.resolve(name);
        Files.createDirectories(file.getParent());
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private void awaitNamed(String runbook, String name) {
        await().atMost(Runs.PATIENCE)
                .untilAsserted(() -> assertThat(active(runbook).getName()).isEqualTo(name));
    }

    private ProcessDefinition active(String runbook) {
        ProcessDefinition latest = latest(runbook);
        assertThat(latest).as(runbook).isNotNull();
        return latest;
    }

    private @Nullable ProcessDefinition latest(String runbook) {
        return repository
                .createProcessDefinitionQuery()
                .processDefinitionKey(runbook)
                .latestVersion()
                .singleResult();
    }
}
