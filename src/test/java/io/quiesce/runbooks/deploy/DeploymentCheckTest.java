package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.Runbook;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.refusals.DeploymentRefusedException;
import io.quiesce.runbooks.rules.DeploymentRules;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.ResourceReport;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentCheckTest {

    private static final Violation STEP =
            new Violation("x.bpmn", "Task_X", Rule.UNKNOWN_STEP, "There is no step named 'x'.", "Apply a template.");
    private static final Violation FORM =
            new Violation("y.form", "Field_Y", Rule.FIELD_NOT_SHOWN, "Not shown.", "Use another.");

    private static final ShippedFiles SHIPPED = new ShippedFiles(Path.of("processes"), Path.of("forms"));

    private final DeploymentCheck strict = new DeploymentCheck(submission -> List.of(STEP, FORM), SHIPPED);

    @Test
    void refusesWithEachPlaceInTheMessageAndFileByFile() {
        assertThatThrownBy(() -> strict.deploy(deployment(true)))
                .isInstanceOfSatisfying(DeploymentRefusedException.class, refused -> {
                    assertThat(refused.getMessage())
                            .contains("2 problems:")
                            .contains("x.bpmn, Task_X [unknown-step]: There is no step named 'x'. Apply a template.")
                            .contains("y.form, Field_Y [field-not-shown]: Not shown. Use another.");
                    assertThat(refused.getResorceReports())
                            .extracting(ResourceReport::getResourceName)
                            .containsExactly("x.bpmn", "y.form");
                    assertThat(refused.getResorceReports().get(0).getErrors())
                            .singleElement()
                            .satisfies(error ->
                                    assertThat(error.getMainElementId()).isEqualTo("Task_X"));
                });
    }

    @Test
    void doesNotCheckAnExistingDeploymentAgain() {
        assertThatCode(() -> strict.deploy(deployment(false))).doesNotThrowAnyException();
    }

    @Test
    void handsTheRulesWhatIsInTheFiles() {
        DeploymentRules rules = submission -> {
            assertThat(submission.files()).containsEntry("x.bpmn", FileText.of("<ü/>"));
            return List.of();
        };
        DeploymentCheck check = new DeploymentCheck(rules, SHIPPED);

        assertThatCode(() -> check.deploy(deployment(true))).doesNotThrowAnyException();
    }

    @Test
    void suppliesPhasesAndTheirFormsOnlyToAnUpload() {
        String assess = SHIPPED.readDiagrams().texts().get("vxvm-assess-recovery.bpmn");
        DeploymentCheck check = new DeploymentCheck(Shipped::broken, SHIPPED);
        DeploymentEntity upload = deployment(true, assess);

        check.deployUpload(upload, runbook -> List.of());

        assertThat(upload.getResources())
                .containsOnlyKeys(
                        "x.bpmn",
                        "forms/decide-long-recovery.form",
                        "forms/resolve-or-abandon.form",
                        "forms/vxvm-assess-recovery-start.form",
                        "processes/watch-recovery.bpmn");
        assertThatThrownBy(() -> check.deploy(deployment(true, assess))).hasMessageContaining("[missing-process]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open-vstorage-shutdown", "vxvm-clean-leave", "ceph-shutdown", "patroni-reboot-host"})
    void aSingleDiagramGetsTheSameFilesAsInAFolder(String runbook) {
        DeploymentEntity upload =
                deployment(true, RunbookFiles.diagramsInJar().texts().get(runbook + ".bpmn"));
        Map<String, FileText> files = new TreeMap<>();

        new DeploymentCheck(submission -> List.of(), SHIPPED).deployUpload(upload, any -> List.of());

        upload.getResources().forEach((name, file) -> files.put(name, FileText.of(file.getBytes())));
        Runbook fromFolder = Runbook.among(
                        RunbookFiles.diagramsInJar().texts(),
                        RunbookFiles.formsInJar().texts(),
                        RunbookFiles.scriptsInJar())
                .stream()
                .filter(each -> each.id().equals(runbook))
                .findFirst()
                .orElseThrow();
        files.put("processes/" + runbook + ".bpmn", files.remove("x.bpmn"));
        assertThat(files).containsOnlyKeys(fromFolder.resources().keySet());
        assertThat(new RunbookContent(files).edited()).isEmpty();
    }

    private static DeploymentEntity deployment(boolean isNew) {
        return deployment(isNew, "<ü/>");
    }

    private static DeploymentEntity deployment(boolean isNew, String diagram) {
        ResourceEntity resource = new ResourceEntity();
        resource.setName("x.bpmn");
        resource.setBytes(diagram.getBytes(StandardCharsets.UTF_8));
        DeploymentEntity deployment = new DeploymentEntity();
        deployment.addResource(resource);
        deployment.setNew(isNew);
        return deployment;
    }
}
