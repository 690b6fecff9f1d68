package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.Modeler;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** An operator runs both main procedures to their ends and back in Tasklist, as shipped and with an editor's step. */
@Tag(Part.BROWSER)
class MainProceduresInTasklistIT extends ScenarioIT {

    private static final String SHUT_DOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";
    private static final String LEAVE = "vxvm-clean-leave";
    private static final String REJOIN = "vxvm-rejoin";
    private static final String VERITAS = "vx-lab";
    private static final String STEP = "Write the logbook";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages screen = new OurPages(browser);
    private final String logbook = "logbook-" + UUID.randomUUID();
    private final List<String> deployments = new ArrayList<>();
    private Tasklist tasklist;
    private LabHosts veritas;

    @BeforeEach
    void logIn() {
        veritas = hosts.of(VERITAS);
        veritas.reset();
        screen.onALaptop();
        tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
    }

    /** Other tests share this lab. */
    @AfterEach
    void takeBackEdits() {
        deployments.forEach(id -> new Desk(port, "admin")
                .delete("/engine-rest/deployment/" + id + "?cascade=true&skipCustomListeners=true"));
        veritas.reset();
        jdbc.sql("delete from caution where cluster = ?").param(VERITAS).update();
        jdbc.sql("delete from open_change where cluster = ?").param(VERITAS).update();
    }

    @Test
    void openVStorageGoesOffAndComesBackAsShipped() {
        shutDownAndRestart();
    }

    @Test
    void openVStorageGoesOffAndComesBackWithAnAddedStep() throws IOException {
        deploy(SHUT_DOWN, withStep(SHUT_DOWN, "Call_StopVirtualMachines"));
        deploy(RESTART, withStep(RESTART, "Call_CheckServices"));

        shutDownAndRestart();

        assertThat(logbookOf(cluster(), "ovs-e1")).containsExactly(SHUT_DOWN, RESTART);
    }

    @Test
    void aVeritasNodeLeavesAndRejoinsAsShipped() {
        leaveAndRejoin();
    }

    @Test
    void aVeritasNodeLeavesAndRejoinsWithAnAddedStep() throws IOException {
        deploy(LEAVE, withStep(LEAVE, "Call_CloseVolumes"));
        deploy(REJOIN, Modeler.endUnlessDone(withStep(REJOIN, "Task_RenewOldPlan"), "End_RejoinWasAbandoned"));

        leaveAndRejoin();

        assertThat(logbookOf(VERITAS, "vx-3")).containsExactly(LEAVE, REJOIN);
    }

    private void shutDownAndRestart() {
        tasklist.openStartForm(SHUT_DOWN, cluster());
        startAndApprove("Environment is off");
        hosts.assertShutDownWithEachActDoneOnce();

        tasklist.openStartForm(RESTART, cluster());
        startAndApprove("Environment is back");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.objectsOf("vm started")).containsExactlyInAnyOrderElementsOf(hosts.objectsOf("vm stopped"));
    }

    private void leaveAndRejoin() {
        tasklist.openStartForm(LEAVE, VERITAS);
        tasklist.select("Node", "vx-3");
        startAndApprove("Node has left cleanly");
        assertThat(veritas.objectsOf("leave begun")).containsExactly("vx-3");
        assertThat(veritas.effects("joined cluster")).isEmpty();

        tasklist.openStartForm(REJOIN, VERITAS);
        tasklist.select("Node", "vx-3");
        startAndApprove("Node is back");
        assertThat(veritas.effects("joined cluster")).hasSize(1);
        assertThat(veritas.sortedNodesAndObjectsOf("group online")).contains("vx-3 oradb");
    }

    private void startAndApprove(String result) {
        tasklist.fill("Reason", "CHG-2041: new UPS");
        tasklist.start();
        tasklist.opensWithAnswersInSight("Approve plan");
        assertThat(screen.see(By.className("plan-steps")).getText().contains(STEP))
                .as("the plan has the added step")
                .isEqualTo(!deployments.isEmpty());
        tasklist.tickWarnings();
        tasklist.press("Approve and start now");
        tasklist.follows(result);
    }

    private String withStep(String runbook, String after) throws IOException {
        String command = "echo %s >> %s".formatted(runbook, logbook);
        return Modeler.addCommand(Files.readString(Path.of("processes", runbook + ".bpmn")), after, STEP, command);
    }

    private void deploy(String runbook, String diagram) {
        HttpResponse<String> answer =
                new Modeler(port, "editor", "lab").deploy(runbook, Map.of(runbook + ".bpmn", diagram));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        deployments.add(Json.readTree("a deployment", answer.body()).path("id").asText());
    }

    private List<String> logbookOf(String cluster, String node) {
        return byHand(cluster, node, "cat " + logbook).lines().toList();
    }
}
