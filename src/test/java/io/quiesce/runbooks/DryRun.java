package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.sandbox.ProductParser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.camunda.bpm.engine.delegate.DelegateExecution;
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

    /** Shared, because building an engine takes ten times as long as a dry run. So only one dry run can be open. */
    private static final ProcessEngine ENGINE = buildEngine();

    private static final AtomicReference<DryRun> OPEN = new AtomicReference<>();

    private final Map<String, JavaDelegate> told = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private final String deploymentId;
    private String run = "";

    /** @param resources diagrams and forms, by file name */
    public DryRun(Map<String, String> resources) {
        assertThat(OPEN.get()).as("a dry run that was not closed").isNull();
        DeploymentBuilder deployment = ENGINE.getRepositoryService().createDeployment();
        resources.forEach(deployment::addString);
        deploymentId = deployment.deploy().getId();
        OPEN.set(this);
    }

    private static ProcessEngine buildEngine() {
        StandaloneInMemProcessEngineConfiguration configuration = new StandaloneInMemProcessEngineConfiguration();
        configuration.setProcessEngineName("dry-run");
        configuration.setJdbcUrl("jdbc:h2:mem:dry-run;DB_CLOSE_DELAY=-1");
        Map<Object, Object> beans = new HashMap<>();
        for (String step : StepCatalogue.scan("io.quiesce.**.steps").names()) {
            beans.put(step, (JavaDelegate) execution -> OPEN.get().perform(step, execution));
        }
        configuration.setBeans(beans);
        configuration.setBpmnParseFactory(ProductParser.FACTORY);
        // the engine adds listeners of its own
        configuration.setCustomPostBPMNParseListeners(new ArrayList<>(List.of(new TellingEnds())));
        return configuration.buildProcessEngine();
    }

    private static final class TellingEnds extends AbstractBpmnParseListener {
        @Override
        public void parseEndEvent(Element element, ScopeImpl scope, ActivityImpl activity) {
            ReachedEnd.addListener(element, scope, activity);
        }
    }

    private void perform(String step, DelegateExecution execution) throws Exception {
        steps.add(Stream.of(step, execution.getVariable("group"), execution.getVariable("position"))
                .filter(Objects::nonNull)
                .map(Object::toString)
                .collect(Collectors.joining(" ")));
        told.getOrDefault(step, nothing -> {}).execute(execution);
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
        run = ENGINE.getRuntimeService()
                .startProcessInstanceByKey(runbook, "lab", variables)
                .getId();
        return settled();
    }

    /** Answers a task that must be open. */
    public DryRun answer(String task, String decision) {
        ENGINE.getTaskService()
                .complete(open(task).getId(), Map.of("decision", decision, "comment", "as the test says"));
        return settled();
    }

    private Task open(String task) {
        assertThat(tasks()).contains(task);
        return ENGINE.getTaskService().createTaskQuery().taskDefinitionKey(task).singleResult();
    }

    /** The tasks that wait for a person. */
    List<String> tasks() {
        return ENGINE.getTaskService().createTaskQuery().list().stream()
                .map(Task::getTaskDefinitionKey)
                .toList();
    }

    /** Lets a timer fire that must be waiting. */
    DryRun fire(String timer) {
        Job job = ENGINE.getManagementService()
                .createJobQuery()
                .timers()
                .activityId(timer)
                .singleResult();
        assertThat(job).as(timer).isNotNull();
        ENGINE.getManagementService().executeJob(job.getId());
        return settled();
    }

    /** Sends the run the message that its abort handler waits for. */
    DryRun abort() {
        ENGINE.getRuntimeService()
                .createMessageCorrelation("Abort")
                .processInstanceId(run)
                .correlate();
        return settled();
    }

    private DryRun settled() {
        for (int job = 0; job < MAX_JOBS; job++) {
            List<Job> queued =
                    ENGINE.getManagementService().createJobQuery().messages().list();
            if (queued.isEmpty()) {
                return this;
            }
            ENGINE.getManagementService().executeJob(queued.get(0).getId());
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
        assertThat(ENGINE.getRuntimeService()
                        .createProcessInstanceQuery()
                        .processInstanceId(run)
                        .count())
                .as("running after " + steps)
                .isZero();
        return variable("outcome");
    }

    /** Returns the last value of a variable of the root process. */
    String variable(String name) {
        return String.valueOf(ENGINE.getHistoryService()
                .createHistoricVariableInstanceQuery()
                .processInstanceId(run)
                .variableName(name)
                .singleResult()
                .getValue());
    }

    /** Returns the history of an element that was reached once. */
    public HistoricActivityInstance reached(String element) {
        return ENGINE.getHistoryService()
                .createHistoricActivityInstanceQuery()
                .activityId(element)
                .singleResult();
    }

    @Override
    public void close() {
        OPEN.set(null);
        ENGINE.getRepositoryService().deleteDeployment(deploymentId, true, true, true);
    }
}
