package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.execution.catalogue.StepCatalogue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.history.HistoricActivityInstance;
import org.camunda.bpm.engine.impl.bpmn.parser.AbstractBpmnParseListener;
import org.camunda.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.camunda.bpm.engine.impl.pvm.process.ScopeImpl;
import org.camunda.bpm.engine.impl.util.xml.Element;
import org.camunda.bpm.engine.repository.DeploymentBuilder;
import org.camunda.bpm.engine.runtime.Job;
import org.camunda.bpm.engine.task.Task;

/**
 * Runs diagrams in an engine in memory, without hosts. Each step does what the test tells it, and nothing else. A timer waits until
 * the test lets it fire.
 */
public final class DryRun implements AutoCloseable {

    /** More jobs than any path through a diagram needs. */
    private static final int MAX_JOBS = 200;

    private final Map<String, JavaDelegate> told = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private final ProcessEngine engine;
    private String run = "";

    /** @param resources diagrams and forms, by file name */
    public DryRun(Map<String, String> resources) {
        StandaloneInMemProcessEngineConfiguration configuration = new StandaloneInMemProcessEngineConfiguration();
        String name = "dry-run-" + UUID.randomUUID();
        configuration.setProcessEngineName(name);
        configuration.setJdbcUrl("jdbc:h2:mem:" + name);
        configuration.setBeans(new HashMap<>(beans()));
        // the engine adds listeners of its own
        configuration.setCustomPostBPMNParseListeners(new ArrayList<>(List.of(new TellingEnds())));
        engine = configuration.buildProcessEngine();
        DeploymentBuilder deployment = engine.getRepositoryService().createDeployment();
        resources.forEach(deployment::addString);
        deployment.deploy();
    }

    private static final class TellingEnds extends AbstractBpmnParseListener {
        @Override
        public void parseEndEvent(Element element, ScopeImpl scope, ActivityImpl activity) {
            ReachedEnd.addListener(element, scope, activity);
        }
    }

    private Map<String, JavaDelegate> beans() {
        Map<String, JavaDelegate> beans = new HashMap<>();
        for (String step : StepCatalogue.in("io.quiesce.**.steps").names()) {
            beans.put(step, execution -> {
                Object group = execution.getVariable("group");
                Object position = execution.getVariable("position");
                steps.add(Stream.of(step, group, position)
                        .filter(word -> word != null)
                        .map(Object::toString)
                        .reduce((all, word) -> all + " " + word)
                        .orElseThrow());
                told.getOrDefault(step, nothing -> {}).execute(execution);
            });
        }
        return beans;
    }

    /** Sets the behaviour of a step. */
    DryRun tell(String step, JavaDelegate does) {
        told.put(step, does);
        return this;
    }

    /** Each later try of a step only sets a variable. */
    public DryRun sets(String step, String variable, Object value) {
        return tell(step, execution -> execution.setVariable(variable, value));
    }

    /** Each later try of a step raises {@code StepFailed}. */
    public DryRun fail(String step) {
        return tell(step, execution -> {
            throw new BpmnError("StepFailed", "the test says so");
        });
    }

    public DryRun start(String runbook, Map<String, Object> variables) {
        run = engine.getRuntimeService()
                .startProcessInstanceByKey(runbook, "lab", variables)
                .getId();
        return settled();
    }

    /** Answers a task that must be open. */
    public DryRun answer(String task, String decision) {
        engine.getTaskService()
                .complete(open(task).getId(), Map.of("decision", decision, "comment", "as the test says"));
        return settled();
    }

    private Task open(String task) {
        assertThat(tasks()).contains(task);
        return engine.getTaskService().createTaskQuery().taskDefinitionKey(task).singleResult();
    }

    /** The tasks that wait for a person. */
    List<String> tasks() {
        return engine.getTaskService().createTaskQuery().list().stream()
                .map(Task::getTaskDefinitionKey)
                .toList();
    }

    /** Lets a timer fire that must be waiting. */
    DryRun fire(String timer) {
        Job job = engine.getManagementService()
                .createJobQuery()
                .timers()
                .activityId(timer)
                .singleResult();
        assertThat(job).as(timer).isNotNull();
        engine.getManagementService().executeJob(job.getId());
        return settled();
    }

    /** Sends the run the message that its abort handler waits for. */
    DryRun abort() {
        engine.getRuntimeService()
                .createMessageCorrelation("Abort")
                .processInstanceId(run)
                .correlate();
        return settled();
    }

    private DryRun settled() {
        for (int job = 0; job < MAX_JOBS; job++) {
            List<Job> queued =
                    engine.getManagementService().createJobQuery().messages().list();
            if (queued.isEmpty()) {
                return this;
            }
            engine.getManagementService().executeJob(queued.get(0).getId());
        }
        throw new AssertionError("the run goes round in circles: " + steps);
    }

    /** Returns the executed steps in order, each with its nodes. */
    public List<String> steps() {
        return List.copyOf(steps);
    }

    /** Returns the id of the end event that the run reached. Fails if the run has not ended. */
    public String end() {
        assertThat(tasks()).isEmpty();
        assertThat(engine.getRuntimeService()
                        .createProcessInstanceQuery()
                        .processInstanceId(run)
                        .count())
                .as("running after " + steps)
                .isZero();
        return variable("outcome");
    }

    /** Returns the last value of a variable of the root process. */
    String variable(String name) {
        return String.valueOf(engine.getHistoryService()
                .createHistoricVariableInstanceQuery()
                .processInstanceId(run)
                .variableName(name)
                .singleResult()
                .getValue());
    }

    /** Returns the history of an element that was reached once. */
    public HistoricActivityInstance reached(String element) {
        return engine.getHistoryService()
                .createHistoricActivityInstanceQuery()
                .activityId(element)
                .singleResult();
    }

    @Override
    public void close() {
        engine.close();
    }
}
