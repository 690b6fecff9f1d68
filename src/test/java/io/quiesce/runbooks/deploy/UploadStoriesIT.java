package io.quiesce.runbooks.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.Modeler;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.scenario.Desk;
import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Deployment;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Deployments from Camunda Modeler, and what the page Runbooks says about them. */
@Tag(Part.STORIES)
class UploadStoriesIT extends Story<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-shutdown";
    private static final String DIAGRAM = RUNBOOK + ".bpmn";
    private static final String PHASE = "shut-down-hosts.bpmn";
    private static final String PAGE = "/runbooks/" + RUNBOOK;

    @Autowired
    private RepositoryService repository;

    @Autowired
    private VersionHistory history;

    @Autowired
    private DeployedRunbooks deployed;

    @Autowired
    private RunbookDeployments deployments;

    @LocalServerPort
    private int port;

    private List<String> before;

    UploadStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void rememberDeployments() {
        before = deploymentIds();
    }

    @AfterEach
    void deleteNewDeployments() {
        deploymentIds().stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> repository.deleteDeployment(id, true));
        deployShipped();
    }

    private List<String> deploymentIds() {
        return repository.createDeploymentQuery().list().stream()
                .map(Deployment::getId)
                .toList();
    }

    @Test
    void oneFileIsDeployedWithTheShippedOnesAndOnlyOnce() {
        Map<String, String> file = Map.of(DIAGRAM, withCommand("sync"));
        accept(file);
        DeployedVersion version = current();
        accept(file);

        assertThat(current()).isEqualTo(version);
        assertThat(repository.getDeploymentResourceNames(version.deploymentId()))
                .contains("processes/run-command.bpmn", "processes/" + PHASE, "forms/approve-plan.form");
        assertThat(page(PAGE))
                .contains(
                        "by editor",
                        "by Quiesce",
                        "1 edited file",
                        "Not released",
                        "Added to hosts-shutdown: &lt;b&gt;Sync")
                .doesNotContain("<b>Sync");
    }

    @Test
    void theRulesApplyToTheCompletedRunbook() {
        assertThat(refusal(Map.of(DIAGRAM, Modeler.addCommand(shipped(DIAGRAM), "Task_SurveyHosts", "Early", "sync"))))
                .contains("Call_Added [abandonment-ignored]");
    }

    @Test
    void aSecondPersonMustReleaseIt() {
        saveInventory(inventory().replaceFirst("(?m)^( *)- name: hosts$", "$0\n$1  approval: { second-person: true }"));
        accept(Map.of(DIAGRAM, withCommand("sync /released")));

        assertThat(tryToStart(RUNBOOK, Map.of()).message()).contains("is not released");
        Matcher link = Pattern.compile("/releases/\\w{64}").matcher(page(PAGE));
        assertThat(link.find()).isTrue();
        assertThat(new Desk(port, "approver").post(link.group(), null).status()).isEqualTo(302);

        assertThat(page(PAGE)).contains(">Released<");
        start(RUNBOOK, Map.of("planOnly", true)).endsAt("PlanReady");
    }

    @Test
    void eachEditedFileThatTheRequestLacksIsNamed() throws IOException {
        String form =
                Shipped.runbook(RUNBOOK).get("forms/hosts-shutdown-start.form").replace("\"Reason\"", "\"Ticket\"");
        String diagram = withCommand("scripts/ceph/set-noout.py");
        accept(Map.of(
                DIAGRAM,
                diagram,
                "ours.bpmn",
                edited(PHASE),
                "start.form",
                form,
                "set-noout.py",
                "true",
                "may-stop.sh",
                "true"));

        assertThat(refusal(Map.of(DIAGRAM, diagram + "\n")))
                .contains(
                        "[edited-file-missing]",
                        "ours.bpmn",
                        "start.form",
                        "scripts/ceph/set-noout.py",
                        "scripts/hosts/may-stop.sh");

        Map<String, String> own = new TreeMap<>();
        download().forEach((path, text) -> {
            if (!path.matches("shipped/.*|\\.camunda/.*|README.txt")) {
                own.put(Path.of(path).getFileName().toString(), text + "\n");
            }
        });
        assertThat(own).containsOnlyKeys(DIAGRAM, "ours.bpmn", "start.form", "set-noout.py", "may-stop.sh");
        accept(own);
    }

    @Test
    void anEditIsUndoneBySendingTheShippedFile() throws IOException {
        accept(Map.of(DIAGRAM, shipped(DIAGRAM), PHASE, edited(PHASE)));

        accept(Map.of(DIAGRAM, shipped(DIAGRAM), PHASE, download().get("shipped/" + PHASE)));

        assertThat(history.findOwnFiles(RUNBOOK)).isEmpty();
    }

    @Test
    void onlyAWholeRunbookRetiresAFile() {
        accept(Map.of(DIAGRAM, withCommand("scripts/site/fence.sh"), "fence.sh", "true"));

        assertThat(refusal(Map.of(DIAGRAM, shipped(DIAGRAM)))).contains("scripts/site/fence.sh [edited-file-missing]");

        accept(EngineRest.byFileName(Shipped.runbook(RUNBOOK)));
    }

    @Test
    void aCallerCannotReplaceTheEditOfACalledRunbook() {
        String check = "open-vstorage-health-check.bpmn";
        String restart = "open-vstorage-restart.bpmn";
        accept(Map.of(check, edited(check)));

        assertThat(refusal(Map.of(restart, edited(restart)))).contains(check + " [edited-file-missing]");
    }

    @Test
    void anUpgradeKeepsTheEditAndMarksTheOldFilesUntilItIsDeployedAgain() {
        String oldPhase = shipped(PHASE) + "<!-- an earlier release -->";
        Map<String, String> earlier = new TreeMap<>(Shipped.runbook(RUNBOOK));
        earlier.put("processes/" + PHASE, oldPhase);
        deployShipped(earlier);
        String diagram = withCommand("sync");
        accept(Map.of(DIAGRAM, diagram, PHASE, oldPhase));

        deployShipped();

        assertThat(current().person()).isEqualTo("editor");
        assertThat(page("/runbooks")).contains("1 outdated");
        assertThat(page(PAGE)).containsPattern("id=\"outdated\">[^<]*" + PHASE);

        accept(Map.of(DIAGRAM, diagram));

        assertThat(page(PAGE)).doesNotContain("id=\"outdated\"");
    }

    @Test
    void anUpgradeReplacesAnUploadWithoutEdits() {
        accept(Map.of(DIAGRAM, shipped(DIAGRAM)));
        deployed.save(DeploymentSource.SHIPPED, RUNBOOK, new Digests("earlier", "earlier"));

        deployShipped();

        assertThat(current().isUpload()).isFalse();
    }

    @Test
    void theSameFileIsDeployedAgainAfterAChangeOfTheInventory() {
        String diagram = withCommand("sync");
        accept(Map.of(DIAGRAM, diagram));
        int number = current().number();
        saveInventory(
                inventory()
                        .replaceFirst(
                                "(?m)^( *)- name: hosts$",
                                "$1- { name: more, stack: hosts, nodes: [{ name: more-1, address: 127.0.0.1, port: 10999 }] }\n$0"));

        accept(Map.of(DIAGRAM, diagram));

        assertThat(current().number()).isEqualTo(number + 1);
    }

    @Test
    void theSameFilesAreDeployedAgainIfOneOfTheirRunbooksWasReplaced() {
        String restart = "hosts-restart.bpmn";
        Map<String, String> both = Map.of(DIAGRAM, edited(DIAGRAM), restart, edited(restart));
        accept(both);
        new Modeler(port, "editor", "lab").deploy("another", Map.of(DIAGRAM, withCommand("sync")));
        int replacement = current().number();

        accept(both);

        assertThat(current().number()).isEqualTo(replacement + 1);
    }

    @Test
    void noNameLeadsOutOfTheDownloadedFolder() throws IOException {
        accept(Map.of("../../up.bpmn", shipped(DIAGRAM) + "<!-- scripts/../../up.sh -->", "up.sh", "true"));

        assertThat(download().keySet())
                .contains("up.bpmn")
                .anyMatch(path -> path.endsWith("up.sh"))
                .noneMatch(path -> path.contains(".."));
    }

    @Test
    void unknownRunbooksAndVersionsAreNamed() {
        Map.of(
                        "/runbooks/nothing",
                        404,
                        PAGE + "?version=99999",
                        404,
                        PAGE + "/download?version=latest",
                        400,
                        PAGE + "/diagram?process=other",
                        404)
                .forEach((path, status) -> {
                    Desk.Answer answer = new Desk(port, "editor").get(path);
                    assertThat(answer.status()).as(path).isEqualTo(status);
                    assertThat(answer.message()).contains(path.replaceFirst(".*[/=]", ""));
                });
    }

    private void deployShipped() {
        deployShipped(Shipped.runbook(RUNBOOK));
    }

    private void deployShipped(Map<String, String> files) {
        Runbook runbook = new Runbook(RUNBOOK, Set.of(RUNBOOK), files, Optional.empty(), false);
        assertThat(deployments.deploy(DeploymentSource.SHIPPED, runbook, files))
                .isInstanceOf(DeploymentOutcome.UpToDate.class);
    }

    private DeployedVersion current() {
        return history.findCurrent(RUNBOOK).orElseThrow();
    }

    private void accept(Map<String, String> files) {
        HttpResponse<String> answer = new Modeler(port, "editor", "lab").deploy("upload", files);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private String refusal(Map<String, String> files) {
        List<String> existing = deploymentIds();
        HttpResponse<String> answer = new Modeler(port, "editor", "lab").deploy("upload", files);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(deploymentIds()).isEqualTo(existing);
        return Json.readTree("a refusal", answer.body()).path("message").asText();
    }

    private String page(String path) {
        return new String(new Desk(port, "editor").file(path), UTF_8);
    }

    private Map<String, String> download() throws IOException {
        return Modeler.unzip(new Desk(port, "editor").file(PAGE + "/download"));
    }

    private static String shipped(String diagram) {
        return RunbookFiles.diagramsInJar().texts().get(diagram);
    }

    private static String edited(String diagram) {
        return shipped(diagram).replaceFirst("<bpmn:documentation>", "$0Ours. ");
    }

    private static String withCommand(String command) {
        return Modeler.addCommand(shipped(DIAGRAM), "Call_Applications", "<b>Sync", command);
    }
}
