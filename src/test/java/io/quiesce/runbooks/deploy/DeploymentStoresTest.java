package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunState;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.support.Stacks;
import io.quiesce.support.StoreFixture;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentStoresTest extends StoreFixture {

    private final DeployedRunbooks runbooks = new DeployedRunbooks(jdbc);

    @Test
    void storesDigestsByTheirSource() {
        runbooks.save(DeploymentSource.WATCHED, "reboot", new Digests("files", "content"));
        runbooks.forget(DeploymentSource.SHIPPED, "reboot");

        assertThat(runbooks.findForUpdate(DeploymentSource.WATCHED, "reboot"))
                .contains(new Digests("files", "content"));
    }

    @Test
    void findsTheLatestVersion() {
        createEngineTables();
        insert("ACT_RE_PROCDEF", "ID_, KEY_, NAME_, VERSION_, DEPLOYMENT_ID_", "p1", "ceph-reboot", "Reboot", 3, "d1");
        insert("ACT_RE_DEPLOYMENT", "ID_, SOURCE_, DEPLOY_TIME_", "d1", "modeler", NOW);

        assertThat(runbooks.deploymentOfLatestVersion("ceph-reboot")).contains("d1");
        assertThat(runbooks.latestVersionsOf("ceph")).containsExactly("p1");
        assertThat(runbooks.startableIds()).containsExactly("ceph-reboot");
        assertThat(new VersionHistory(jdbc, null, null).findCurrent("ceph-reboot"))
                .contains(new DeployedVersion("p1", "ceph-reboot", "Reboot", 3, "d1", NOW, "modeler", ""));
    }

    @Test
    void recordsWhoDeletedAHistory() {
        createEngineTables();
        insert("ACT_HI_PROCINST", "ID_, PROC_DEF_KEY_, BUSINESS_KEY_, START_USER_ID_", "run", "reboot", "east", "olga");
        insert("ACT_HI_ACTINST", "ROOT_PROC_INST_ID_, CALL_PROC_INST_ID_, ACT_NAME_", "run", "phase", "Flush");
        insert("deleted_history", "root_id", "other");
        DeletedHistory deleted = new DeletedHistory(jdbc, clock, audit);
        deleted.record("run", "bob");
        deleted.removeOperationLog("run");

        assertThat(deleted.findByRun("run"))
                .containsExactly(new DeletedInstance("run", "run", "reboot", "east", "olga", "bob", NOW));
        assertThat(deleted.findByRun("other"))
                .extracting(DeletedInstance::instanceId)
                .containsExactly("instance_id");
        assertThat(deleted.describeDeletedPhases("run"))
                .containsExactly("The history of the phase 'Flush' was deleted.");
    }

    @Test
    void tellsAFileOfAnEarlierReleaseFromAnAddedOne() {
        createEngineTables();
        deploy("retired", DeploymentSource.SHIPPED.sourceName());
        deploy("own", "modeler");
        VersionHistory history = new VersionHistory(jdbc, ShippedFiles.inJar(), null);

        assertThat(history.findFiles(history.findCurrent("retired").orElseThrow()))
                .extracting(DeployedFile::status)
                .containsExactly(DeployedFile.Status.OUTDATED);
        assertThat(history.findFiles(history.findCurrent("own").orElseThrow()))
                .extracting(DeployedFile::status)
                .containsExactly(DeployedFile.Status.ADDED);
    }

    @ParameterizedTest
    @CsvSource({
        "plain-restart-nginx,    other,    OTHER",
        "plain-power-on,         restart,  RESTART",
        "plain-restart-then-off, Shutdown, SHUTDOWN",
        "plain-restart,          '',       RESTART",
        "plain-shutdown,         '',       SHUTDOWN",
        "plain-restart-service,  '',       OTHER",
        "plain-rolling-restart,  '',       OTHER",
        "plain-shutdown-rack-9,  '',       OTHER"
    })
    void aDeclaredPurposeComesBeforeTheName(String id, String declared, RunbookPurpose expected) {
        createEngineTables();
        String property = "<camunda:property name='runPurpose' value='%s'/>".formatted(declared);
        String extension = "<extensionElements><camunda:properties>%s</camunda:properties></extensionElements>";
        deploy(id, "modeler", Xml.file(Xml.process(id, "", extension.formatted(property))));

        assertThat(history().findPurpose(run(id))).isEqualTo(expected);
    }

    private VersionHistory history() {
        return new VersionHistory(
                jdbc, null, InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN));
    }

    @Test
    void theNameDecidesThePurposeOfADeletedVersion() {
        createEngineTables();

        assertThat(history().findPurpose(run("plain-restart"))).isEqualTo(RunbookPurpose.RESTART);
    }

    private static RunRow run(String runbook) {
        return new RunRow(
                "run", runbook, runbook, null, "test-plain", "", null, "", RunState.ended, null, null, NOW, NOW);
    }

    private void deploy(String id, String sourceName) {
        deploy(
                id,
                sourceName,
                Bpmn.convertToString(
                        Bpmn.createExecutableProcess(id).startEvent().endEvent().done()));
    }

    private void deploy(String id, String sourceName, String diagram) {
        byte[] bytes = diagram.getBytes(StandardCharsets.UTF_8);
        insert("ACT_RE_DEPLOYMENT", "ID_, SOURCE_, DEPLOY_TIME_", id, sourceName, NOW);
        insert("ACT_RE_PROCDEF", "ID_, KEY_, DEPLOYMENT_ID_", id, id, id);
        insert("ACT_GE_BYTEARRAY", "ID_, DEPLOYMENT_ID_, NAME_, BYTES_", id, id, "processes/" + id + ".bpmn", bytes);
    }
}
