package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.FurtherNodes;
import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Measures the cost of many clusters, with concurrent runs and their questions on all of them. Each cluster has eight
 * nodes, and a run sends one command to one of them.
 */
class ManyClustersBench {

    private static final int USUAL = 20;
    private static final int TENFOLD = 200;
    private static final int NODES = 8;
    // odd, so that the median is one of the measured times
    private static final int REQUESTS = 41;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String RUNBOOK = "bench-wait";
    private static final String START = "processor time until ready, s";
    private static final String ALL_STARTS = "start all runs, s";
    private static final String FRONT_PAGE = "/, median, ms";
    private static final String TASKS = "list of 15 tasks, median, ms";

    /** The factor by which a page may slow down with ten times as many clusters, runs and questions. */
    private static final double MOST = 10;

    private static final String START_FORM = """
            {"type": "default", "id": "bench-wait-start", "schemaVersion": 16, "components": [
             {"type": "select", "key": "cluster", "id": "Field_Cluster", "label": "Cluster", "values": [{"label": "x", "value": "x"}],
              "properties": {"quiesce": "clusters"}},
             {"type": "textfield", "key": "reason", "id": "Field_Reason", "label": "Reason", "validate": {"maxLength": 200}}]}""";

    private static final String TASK_FORM = """
            {"type": "default", "id": "bench-read", "schemaVersion": 16, "components": [
             {"type": "text", "id": "Text_Read", "text": "Read what the node says."}]}""";

    @TempDir
    Path directory;

    @Test
    void pagesStayQuickWithTenTimesAsManyClustersRunsAndQuestions() throws IOException {
        Growth growth;
        try (Forked lab = Forked.lab(directory, 0.05)) {
            lab.awaitPort();
            writeRunbook();
            growth = new Growth(measure(USUAL), measure(TENFOLD));
        }

        System.out.println(growth);
        for (String figure : List.of(START, FRONT_PAGE, TASKS)) {
            assertThat(growth.ratio(figure)).as("growth of: " + figure).isLessThan(MOST);
        }
        // There are ten times as many starts, and each may take twice as long.
        assertThat(growth.ratio(ALL_STARTS)).as("growth of: " + ALL_STARTS).isLessThan(2 * MOST);
    }

    private Map<String, Double> measure(int clusters) throws IOException {
        Path own = Files.createDirectory(directory.resolve("with-" + clusters));
        Map<String, Double> figures = new LinkedHashMap<>();
        try (FurtherNodes nodes = new FurtherNodes(directory.resolve("lab"));
                Forked engine = Forked.start(
                        own,
                        "engine",
                        List.of(
                                "--server.address=127.0.0.1",
                                "--server.port=0",
                                "--spring.datasource.url=" + Forked.database(own),
                                "--quiesce.inventory=" + inventory(nodes, own, clusters),
                                "--quiesce.runbooks=" + directory.resolve("runbooks"),
                                "--quiesce.lab=true"))) {
            int port = engine.awaitPort();
            figures.put("clusters of %d nodes".formatted(NODES), (double) clusters);
            figures.put(START, engine.onProcessor().toMillis() / 1e3);
            figures.put("most memory after the start, MiB", (double) engine.mostResidentMiB());
            Desk operator = new Desk(port, "operator");
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreException(UncheckedIOException.class)
                    .until(() -> operator.get("/engine-rest/process-definition/key/" + RUNBOOK)
                            .ok());
            figures.put(
                    "start form, median, ms",
                    median(operator, "/engine-rest/process-definition/key/" + RUNBOOK + "/deployed-start-form"));
            long begun = System.nanoTime();
            for (int cluster = 0; cluster < clusters; cluster++) {
                start(operator, "bench%03d".formatted(cluster));
            }
            figures.put(ALL_STARTS, (System.nanoTime() - begun) / 1e9);
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> operator.get("/engine-rest/task/count")
                                    .body()
                                    .path("count")
                                    .asInt()
                            == clusters);
            figures.put(FRONT_PAGE, median(operator, "/"));
            figures.put("/runs, median, ms", median(operator, "/runs"));
            figures.put(TASKS, median(operator, "/engine-rest/task?maxResults=15&sortBy=created&sortOrder=desc"));
            figures.put("most memory, MiB", (double) engine.mostResidentMiB());
        }
        JdbcClient database = Forked.jdbc(own);
        figures.put("a step of one second, median, s", stepSeconds(database, "median(duration_)"));
        figures.put("the same, longest, s", stepSeconds(database, "max(duration_)"));
        return figures;
    }

    /** The first node of each cluster is a lab node. The other nodes do not exist and are never contacted. */
    private static Path inventory(FurtherNodes nodes, Path folder, int clusters) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int cluster = 0; cluster < clusters; cluster++) {
            text.append("    - name: bench%03d%n      stack: bench%n      nodes:%n".formatted(cluster));
            text.append("        - { name: n%dx0, address: 127.0.0.1, port: %d, roles: [asked], power: by-hand }%n"
                    .formatted(cluster, nodes.add()));
            for (int node = 1; node < NODES; node++) {
                text.append(
                        "        - { name: n%dx%d, address: 127.1.%d.%d, port: 1, roles: [spare], power: by-hand }%n"
                                .formatted(cluster, node, cluster, node));
            }
        }
        return nodes.writeInventory(folder, text.toString());
    }

    private void writeRunbook() throws IOException {
        BpmnModelInstance runbook = Bpmn.createExecutableProcess(RUNBOOK)
                .name("Wait and ask")
                .camundaHistoryTimeToLiveString("P180D")
                .startEvent("Start_WaitRequested")
                .camundaFormRef("bench-wait-start")
                .camundaFormRefBinding("deployment")
                .serviceTask("Task_TakeLease")
                .camundaDelegateExpression("${takeLease}")
                .serviceTask("Task_Wait")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${runCommand}")
                .camundaInputParameter("nodes", "asked")
                .camundaInputParameter("command", "sleep 1")
                .userTask("Task_ReadIt")
                .camundaFormRef("bench-read")
                .camundaFormRefBinding("deployment")
                .camundaCandidateGroups("operator")
                .endEvent("End_Waited")
                .moveToActivity("Task_Wait")
                .boundaryEvent("Boundary_WaitFailed")
                .error("StepFailed")
                .endEvent("End_WaitFailed")
                .done();
        Path folder = Files.createDirectory(directory.resolve("runbooks"));
        Files.writeString(folder.resolve(RUNBOOK + ".bpmn"), Bpmn.convertToString(runbook));
        Files.writeString(folder.resolve("bench-wait-start.form"), START_FORM);
        Files.writeString(folder.resolve("bench-read.form"), TASK_FORM);
    }

    private static void start(Desk operator, String cluster) {
        Desk.Answer answer = operator.start(RUNBOOK, Map.of("cluster", cluster, "reason", "a benchmark"));
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(200);
    }

    private static double median(Desk person, String path) {
        double[] millis = new double[REQUESTS];
        for (int request = 0; request < REQUESTS; request++) {
            long begun = System.nanoTime();
            person.file(path);
            millis[request] = (System.nanoTime() - begun) / 1e6;
        }
        Arrays.sort(millis);
        return millis[REQUESTS / 2];
    }

    private static double stepSeconds(JdbcClient database, String figure) {
        return database.sql("select " + figure + " from act_hi_actinst where act_id_ = 'Task_Wait'")
                        .query(Double.class)
                        .single()
                / 1e3;
    }
}
