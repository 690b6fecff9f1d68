package io.quiesce.steps.planning;

import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner.Asked;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.steps.Drawing;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.task.Task;
import org.springframework.context.ApplicationContext;

/**
 * Runs one {@link Drawing} at a time on the cluster {@code test-plain}, in the real engine with the real steps. The
 * deployment rules are bypassed, so the steps alone decide what is sent. Each line of a drawing begins with {@link
 * #PREFIX}.
 */
public final class DrawnRuns implements AutoCloseable {

    static final String PREFIX = "drawn ";

    private static final String CLUSTER = "test-plain";
    private static final String SCRIPT = "locks test-plain for a drawing";
    private static final Duration POLL = Duration.ofMillis(20);

    public final ScriptedCommandRunner nodes;

    /** Further files for the next deployment, by name. */
    public final Map<String, String> files = new HashMap<>();

    private final ProcessEngine engine;
    private final ClusterLocks locks;
    private final Plans plans;
    private final ToldSteps told;
    private String runId = "";
    private int sentBefore;

    public DrawnRuns(ApplicationContext beans) {
        this.nodes = beans.getBean(ScriptedCommandRunner.class);
        this.engine = beans.getBean(ProcessEngine.class);
        this.locks = beans.getBean(ClusterLocks.class);
        this.plans = beans.getBean(Plans.class);
        this.told = beans.getBean(ToldSteps.class);
        // the pre-flight scripts get no answer, which is only a note when nodes may be off
        List.of("p1", "p2").forEach(node -> nodes.when(node, ".*\n.*").isNotStarted(Reason.BROKEN));
        nodes.when(PREFIX + ".*").prints("");
    }

    public void start(Drawing runbook, Drawing... phases) {
        DeploymentBuilder deployment =
                engine.getRepositoryService().createDeployment().addString("test.bpmn", runbook.text());
        List.of(phases).forEach(phase -> deployment.addString(phase.id() + ".bpmn", phase.text()));
        List.of("run-command.bpmn", "wait-until.bpmn").stream()
                .filter(file -> runbook.text().contains("'" + file.replace(".bpmn", "'")) || phases.length > 0)
                .forEach(file -> deployment.addString(file, shipped(file)));
        files.forEach(deployment::addString);
        deployment.deploy();
        told.tellDelegate(SCRIPT, execution -> {
            locks.findByCluster(CLUSTER).map(ClusterLock::runId).ifPresent(locks::release);
            Map<String, String> settings = Map.of("drainLimit", "PT30M");
            locks.take(new ClusterLock(
                    CLUSTER,
                    execution.getProcessInstanceId(),
                    runbook.id(),
                    "olga",
                    "a test",
                    settings,
                    Instant.now()));
        });
        sentBefore = nodes.asked().size();
        runId = engine.getRuntimeService()
                .startProcessInstanceByKey(runbook.id(), CLUSTER, Map.of("script", SCRIPT, "drainLimit", "PT30M"))
                .getId();
    }

    static String shipped(String file) {
        try {
            return Files.readString(Path.of("processes", file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String id() {
        return runId;
    }

    /** Waits for a task of the run or of one of its phases. */
    public Task awaitTask(String task) {
        return await().pollInterval(POLL)
                .atMost(Runs.PATIENCE)
                .until(
                        () -> engine.getTaskService()
                                .createTaskQuery()
                                .processInstanceBusinessKey(CLUSTER)
                                .taskDefinitionKey(task)
                                .singleResult(),
                        Objects::nonNull);
    }

    public void answer(String task, String choice) {
        String taskId = awaitTask(task).getId();
        engine.getIdentityService().setAuthentication("olga", List.of("operator"));
        try {
            engine.getTaskService().complete(taskId, Map.of("decision", choice, "comment", "as the test says"));
        } finally {
            engine.getIdentityService().clearAuthentication();
        }
    }

    public void awaitEnd() {
        await().pollInterval(POLL).atMost(Runs.PATIENCE).until(() -> !isActive());
    }

    public List<DrawnRow> plan() {
        return plans.find(runId).orElseThrow().document().rows();
    }

    /** The commands of the drawing that have reached a node, in order. */
    public List<Asked> sent() {
        return nodes.asked().stream()
                .skip(sentBefore)
                .filter(asked -> asked.line().startsWith(PREFIX))
                .toList();
    }

    public List<String> sentLines() {
        return sent().stream().map(Asked::line).toList();
    }

    private boolean isActive() {
        return engine.getRuntimeService()
                        .createProcessInstanceQuery()
                        .processInstanceId(runId)
                        .count()
                > 0;
    }

    @Override
    public void close() {
        if (isActive()) {
            engine.getRuntimeService().deleteProcessInstance(runId, "the test is over");
        }
        locks.release(runId);
    }
}
