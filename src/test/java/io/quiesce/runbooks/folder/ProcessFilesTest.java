package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Test;

class ProcessFilesTest {

    private static final Path FOLDER = Path.of("/runbooks");
    private static final String NIGHT =
            Bpmn.convertToString(Bpmn.createExecutableProcess("night").done());

    @Test
    void takeTheFileThatIsNamedAfterTheProcessAndNameItsCopy() {
        ProcessFiles files = ProcessFiles.among(Map.of("night.bpmn", NIGHT, "try.bpmn", NIGHT), FOLDER);

        assertThat(files.diagrams()).containsOnlyKeys("night.bpmn");
        assertThat(files.faults())
                .extracting(FolderRefusal::what, FolderRefusal::why)
                .containsExactly(tuple(
                        "The file try.bpmn in /runbooks is not deployed",
                        List.of("It contains the process night, and so does night.bpmn."
                                + " Give the process another id, or leave the file out.")));
    }

    @Test
    void takeNoneIfNoFileIsNamedAfterTheProcess() {
        ProcessFiles files = ProcessFiles.among(Map.of("a.bpmn", NIGHT, "b.bpmn", NIGHT), FOLDER);

        assertThat(files.diagrams()).isEmpty();
        assertThat(files.processes()).containsExactly("night");
        assertThat(files.faults()).hasSize(1);
    }

    @Test
    void keepAnUnreadableDiagramForTheDeploymentCheck() {
        assertThat(ProcessFiles.among(Map.of("x.bpmn", "<bpmn"), FOLDER).diagrams())
                .containsOnlyKeys("x.bpmn");
    }
}
