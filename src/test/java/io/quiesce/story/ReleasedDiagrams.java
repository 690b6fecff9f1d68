package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.folder.WholeRunbook;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RepositoryService;

/** Deploys the diagrams of an earlier release as a user's copies. */
public final class ReleasedDiagrams {

    private static final Path FOLDER = Path.of("src/test/resources/previous-release");

    private final List<String> deployments = new ArrayList<>();

    /** @param glob the files of that release that the user has copied; the other diagrams are today's */
    public void deploy(EngineRest engine, String runbook, String release, String glob) throws IOException {
        Map<String, String> diagrams = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(FOLDER.resolve("processes-" + release), glob)) {
            for (Path file : files) {
                diagrams.put(file.getFileName().toString().replace(".bpmn20.xml", ".bpmn"), Files.readString(file));
            }
        }
        assertThat(diagrams).isNotEmpty();
        diagrams.putIfAbsent(runbook + ".bpmn", Files.readString(Path.of("processes", runbook + ".bpmn")));
        HttpResponse<String> answer =
                engine.deploy("copy of " + runbook, EngineRest.byFileName(WholeRunbook.of(runbook, diagrams)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        deployments.add(Json.readTree("a deployment", answer.body()).path("id").asText());
    }

    public void removeFrom(RepositoryService repository) {
        deployments.forEach(id -> repository.deleteDeployment(id, true, true));
    }
}
