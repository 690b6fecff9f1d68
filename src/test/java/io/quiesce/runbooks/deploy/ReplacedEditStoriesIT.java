package io.quiesce.runbooks.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.Release;
import io.quiesce.core.api.Routes;
import io.quiesce.core.basics.Json;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.runbooks.Modeler;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.scenario.Desk;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Deployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** An editor alone cannot take a released step away from a cluster that needs a second person. */
@Tag(Part.STORIES)
class ReplacedEditStoriesIT extends Story<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String CHECK = "open-vstorage-health-check";
    private static final String RESTART = "open-vstorage-restart";

    @Autowired
    private RepositoryService repository;

    @Autowired
    private VersionHistory history;

    @Autowired
    private RunbookVersions versions;

    @Autowired
    private DeployedRunbooks deployed;

    @Autowired
    private RunbookDeployments deployments;

    @Autowired
    private Clock clock;

    @LocalServerPort
    private int port;

    private final Map<String, String> edits = new HashMap<>();
    private List<String> before;

    ReplacedEditStoriesIT() {
        super(ScriptedHosts::new);
    }

    @Override
    public String inventory() {
        return super.inventory()
                .replaceAll("(?m)^( *)- name: (hosts|ovs)$", "$0\n$1  approval: { second-person: true }");
    }

    @BeforeEach
    void rememberDeployments() {
        before = deploymentIds();
    }

    @AfterEach
    void forgetEdits() {
        deploymentIds().stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> repository.deleteDeployment(id, true));
        List.of("runbook_release", "approval_in_advance")
                .forEach(table -> jdbc.sql("delete from " + table).update());
    }

    @Test
    void theShippedRunbookNeedsAReleaseToReplaceAnEdit() {
        int edit = released(withStep("Flush <disks>"));

        JsonNode answer = upload(SHUTDOWN, shipped(SHUTDOWN));

        String page = answer.at("/warnings/0/release").asText();
        assertThat(answer.path("id").asText()).isEqualTo(current(SHUTDOWN).deploymentId());
        assertThat(answer.at("/warnings/0/removedSteps").toString()).isEqualTo("[\"Flush <disks>\"]");
        assertThat(page("approver", page))
                .containsSubsequence("no longer run", "Flush &lt;disks&gt;", "Removed from", "Release this runbook");
        assertThat(AuditInMemory.entries(jdbc, AuditKind.DEPLOYED))
                .anyMatch(entry ->
                        entry.text().contains("released version %d, and removes Flush <disks>".formatted(edit)));
        assertThat(tryToStart(SHUTDOWN, Map.of()).message()).contains("is not released", page);
        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit);

        assertThat(release(page, "approver").path("missing").asInt()).isZero();

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit + 1);
        start(SHUTDOWN, Map.of("planOnly", true)).endsAt("PlanReady");
    }

    @Test
    void aPowerFailureRunsTheStepUntilThenAndThePageSaysSo() {
        int edit = released(withStep("Flush"));
        upload(SHUTDOWN, shipped(SHUTDOWN));
        new Desk(port, "operator")
                .post(
                        "/in-advance?cluster=hosts&reason=ups&until="
                                + LocalDate.now(clock).plusDays(1),
                        null);

        Desk.Answer report = new Desk(port, "operator").post("/power-failure?cluster=hosts", null);

        assertThat(jdbc.sql("select proc_def_id_ from act_hi_procinst where id_ = ?")
                        .param(report.body().at("/0/run").asText())
                        .query(String.class)
                        .single())
                .startsWith(SHUTDOWN + ":" + edit + ":");
        assertThat(page("operator", "/in-advance"))
                .contains(
                        ">hosts-shutdown, version %d<".formatted(edit),
                        ">Version %d</a> is not released".formatted(edit + 1));
    }

    @Test
    void anEarlierReleaseDoesNotCoverAReturnToIt() {
        released(withStep("First"));
        int second = released(withStep("Second"));

        assertThat(upload(SHUTDOWN, withStep("First")).has("warnings")).isTrue();

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(second);
    }

    @Test
    void neitherAnUnreleasedEditNorASecondTryHidesTheReleasedOne() {
        int edit = released(withStep("Flush"));

        upload(SHUTDOWN, withStep("Detour"));
        String first = releasePage(upload(SHUTDOWN, shipped(SHUTDOWN)));
        upload(SHUTDOWN, withStep("Detour"));
        String second = releasePage(upload(SHUTDOWN, shipped(SHUTDOWN)));

        assertThat(second).isEqualTo(first);
        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit);
    }

    @Test
    void theReleaseOfOneReturnDoesNotCoverTheNext() {
        released(withStep("Flush"));
        release(releasePage(upload(SHUTDOWN, shipped(SHUTDOWN))), "approver");
        assertThat(upload(SHUTDOWN, withStep("Flush")).has("warnings")).isFalse();
        int again = current(SHUTDOWN).number();

        upload(SHUTDOWN, shipped(SHUTDOWN));

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(again);
    }

    @Test
    void theSameEditNeedsNoNewRelease() {
        released(withStep("Flush"));
        upload(SHUTDOWN, shipped(SHUTDOWN));

        assertThat(upload(SHUTDOWN, withStep("Flush")).has("warnings")).isFalse();

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(current(SHUTDOWN).number());
    }

    @Test
    void withoutTheRuleNothingWaits() {
        released(withStep("Flush"));
        saveInventory(super.inventory());

        assertThat(upload(SHUTDOWN, shipped(SHUTDOWN)).has("warnings")).isFalse();

        saveInventory(inventory());
        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(current(SHUTDOWN).number());
    }

    @Test
    void theReplacementStartsOnceTheEditIsDeleted() {
        released(withStep("Flush"));
        String edit = current(SHUTDOWN).deploymentId();
        upload(SHUTDOWN, shipped(SHUTDOWN));

        repository.deleteDeployment(edit, true);

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(current(SHUTDOWN).number());
    }

    @Test
    void anUpgradeDoesNotReleaseWhatWaits() {
        int edit = released(withStep("Flush"));
        upload(SHUTDOWN, shipped(SHUTDOWN));
        Digests digests =
                deployed.findForUpdate(DeploymentSource.SHIPPED, SHUTDOWN).orElseThrow();
        deployed.save(DeploymentSource.SHIPPED, SHUTDOWN, new Digests("earlier", "earlier"));

        fromFolder(DeploymentSource.SHIPPED, shipped(SHUTDOWN));

        deployed.save(DeploymentSource.SHIPPED, SHUTDOWN, digests);
        assertThat(current(SHUTDOWN).number()).isEqualTo(edit + 1);
        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit);
    }

    @Test
    void theWatchedFolderNeedsAReleaseButAnUpgradeDoesNot() {
        fromFolder(DeploymentSource.WATCHED, withStep("Flush"));
        jdbc.sql(
                        "insert into runbook_release (digest, kind, person, signed_at, comment_text) values (?, 'FINAL', 'alan', now(), '')")
                .param(versions.digest(current(SHUTDOWN).definitionId()))
                .update();
        int edit = current(SHUTDOWN).number();

        fromFolder(DeploymentSource.WATCHED, shipped(SHUTDOWN));

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit);
        assertThat(new Desk(port, "approver")
                        .get(Routes.ROOT + pageOfCurrent(SHUTDOWN))
                        .body()
                        .path("missing")
                        .asInt())
                .isEqualTo(2);

        repository.deleteDeployment(current(SHUTDOWN).deploymentId(), true);
        deployed.save(DeploymentSource.SHIPPED, SHUTDOWN, new Digests("earlier", "earlier"));
        fromFolder(DeploymentSource.SHIPPED, shipped(SHUTDOWN));

        assertThat(unattended("hosts", SHUTDOWN)).isEqualTo(edit + 1);
    }

    @Test
    void aCallerThatBringsTheShippedCopyReplacesTheEditToo() {
        upload(CHECK, documented(CHECK, "ours"));
        release(pageOfCurrent(CHECK), "approver");

        JsonNode answer = upload(Map.of(RESTART + ".bpmn", shipped(RESTART), CHECK + ".bpmn", shipped(CHECK)));

        assertThat(answer.path("warnings").findValues("runbook"))
                .extracting(JsonNode::asText)
                .containsExactly(CHECK);
        assertThat(versions.standing(current(CHECK).definitionId())).isEqualTo(RunbookVersions.Standing.UNRELEASED);
    }

    @Test
    void aDownloadHasTheCurrentVersionOfARunbookThatItCalls() throws IOException {
        upload(Map.of(RESTART + ".bpmn", documented(RESTART, "ours"), CHECK + ".bpmn", documented(CHECK, "first")));
        upload(CHECK, documented(CHECK, "second"));

        assertThat(download(RESTART))
                .containsEntry(RESTART + ".bpmn", documented(RESTART, "ours"))
                .containsEntry(CHECK + ".bpmn", documented(CHECK, "second"));

        upload(CHECK, shipped(CHECK));

        assertThat(download(RESTART)).containsKey("shipped/" + CHECK + ".bpmn").doesNotContainKey(CHECK + ".bpmn");
    }

    /** Deploys and releases a shutdown, and returns the number of its version. */
    private int released(String diagram) {
        upload(SHUTDOWN, diagram);
        release(pageOfCurrent(SHUTDOWN), "approver");
        return current(SHUTDOWN).number();
    }

    private JsonNode release(String page, String person) {
        Desk.Answer answer = new Desk(port, person).post(Routes.ROOT + page, new Release.ReleaseRequest(null));
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
        return answer.body();
    }

    private String pageOfCurrent(String runbook) {
        return "/releases/" + versions.releaseDigest(current(runbook).definitionId());
    }

    private static String releasePage(JsonNode deployment) {
        return deployment.at("/warnings/0/release").asText();
    }

    /** The number of the version that Quiesce would start by itself. */
    private int unattended(String cluster, String runbook) {
        return repository
                .getProcessDefinition(versions.releasedFor(cluster, runbook).orElseThrow())
                .getVersion();
    }

    private JsonNode upload(String runbook, String diagram) {
        return upload(Map.of(runbook + ".bpmn", diagram));
    }

    private JsonNode upload(Map<String, String> files) {
        HttpResponse<String> answer = new Modeler(port, "editor", "lab").deploy("upload", files);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.readTree("a deployment", answer.body());
    }

    private void fromFolder(DeploymentSource source, String diagram) {
        Map<String, String> files =
                diagram.equals(shipped(SHUTDOWN)) ? Shipped.runbook(SHUTDOWN) : WholeRunbook.of(SHUTDOWN, diagram);
        Runbook runbook = new Runbook(SHUTDOWN, Set.of(SHUTDOWN), files, Optional.empty(), false);
        assertThat(deployments.deploy(source, runbook, files)).isInstanceOf(DeploymentOutcome.UpToDate.class);
    }

    private DeployedVersion current(String runbook) {
        return history.findCurrent(runbook).orElseThrow();
    }

    private List<String> deploymentIds() {
        return repository.createDeploymentQuery().list().stream()
                .map(Deployment::getId)
                .toList();
    }

    private String page(String person, String path) {
        return new String(new Desk(port, person).file(path), UTF_8);
    }

    private Map<String, String> download(String runbook) throws IOException {
        return Modeler.unzip(new Desk(port, "editor").file("/runbooks/" + runbook + "/download"));
    }

    private static String shipped(String runbook) {
        return RunbookFiles.diagramsInJar().texts().get(runbook + ".bpmn");
    }

    private static String documented(String runbook, String remark) {
        return shipped(runbook).replaceFirst("<bpmn:documentation>", "$0" + remark + ". ");
    }

    /** The same name gives the same text, although the Modeler draws new ids each time. */
    private String withStep(String name) {
        return edits.computeIfAbsent(
                name, any -> Modeler.addCommand(shipped(SHUTDOWN), "Call_Applications", name, "sync"));
    }
}
