package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.EngineStandIn;
import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.support.StoreFixture;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** The queries that follow a run into a phase that it has called, on a real engine. */
class CalledPhaseQueriesTest extends StoreFixture {

    private final ProcessEngine engine = ProcessEngineConfiguration.createStandaloneProcessEngineConfiguration()
            .setProcessEngineName("called-phase")
            .setDataSource(source)
            .setDatabaseSchemaUpdate("true")
            .buildProcessEngine();
    private final RuntimeService runtime = engine.getRuntimeService();
    private final StaticListableBeanFactory services =
            new StaticListableBeanFactory(Map.of("runtime", runtime, "history", engine.getHistoryService()));

    private String run = "";
    private String phase = "";

    record EmptyPlan(String cluster, String hash, List<PlannedAction> actions, List<Finding> findings)
            implements PreflightResult {}

    @BeforeEach
    void waitInAPhase() {
        var caller = Bpmn.createExecutableProcess("caller")
                .startEvent()
                .callActivity("Call")
                .calledElement("phase");
        var called = Bpmn.createExecutableProcess("phase").startEvent().userTask();
        engine.getRepositoryService()
                .createDeployment()
                .addModelInstance("caller.bpmn", caller.done())
                .addModelInstance("phase.bpmn", called.done())
                .deploy();
        run = runtime.startProcessInstanceByKey("caller").getId();
        phase = engine.getTaskService().createTaskQuery().singleResult().getProcessInstanceId();
    }

    @AfterEach
    void closeEngine() {
        engine.close();
    }

    @Test
    void findsThePathsOfStepsThatSentCommands() {
        insert("work", "id, instance_id, step", "look", run, "Look");
        insert("work", "id, instance_id, step", "stop", phase, "Stop");
        insert("work", "id, root_id, instance_id, step", "halt", run, phase, "Halt");
        insert("command", "root_id, work_id, kind, outcome", run, "look", "read", "exited");
        insert("command", "root_id, work_id, kind", run, "stop", "act");
        insert("command", "root_id, work_id, kind, outcome", run, "halt", "act", "not started");
        SentSteps steps = new SentSteps(jdbc);

        assertThat(steps.findByRun(run).any()).isEqualTo(Set.of(List.of("Look"), List.of("Call", "Stop")));
        assertThat(steps.findByRun(run).changed()).isEqualTo(Set.of(List.of("Call", "Stop")));
        assertThat(steps.findByRun("other").any()).isEmpty();
        assertThat(steps.pathOf("halt")).containsExactly("Call", "Halt");
    }

    @Test
    void findsTheStepsThatHaveEndedAndTheCallsToATask() {
        String columns = "id, root_id, instance_id, step, bean, state, outcome";
        insert("work", columns, "stop", run, phase, "Stop", "stop", "CLOSED", "{\"failure\":{}}");
        insert("work", columns, "look", run, run, "Look", "look", "CLOSED", "{}");
        insert("work", columns, "halt", run, phase, "Halt", "halt", "CANCELLED", "{}");
        SentSteps steps = new SentSteps(jdbc);

        assertThat(steps.findEnded(run))
                .containsExactlyInAnyOrder(
                        new SentSteps.EndedStep(List.of("Call", "Stop"), "stop", true),
                        new SentSteps.EndedStep(List.of("Look"), "look", false));
        assertThat(steps.callsToTask(
                        run,
                        engine.getTaskService().createTaskQuery().singleResult().getId()))
                .containsExactly("Call");
    }

    @Test
    void findsAFingerprintThatOnlyThePhaseHas() {
        String body = """
                {"cluster":"east","hash":"empty","acts":[],"findings":[]}""";
        String hash = PlanDocument.parse(body).fingerprint(EmptyPlan.class);
        insert("lease", "root_id, cluster, settings", run, "east", "{}");
        insert("plan", "root_id, cluster, hash, body, approved_by", run, "east", hash, body, "olga");
        BmcsInMemory stores = new BmcsInMemory(source);

        PlanCheck check =
                new PlanCheck(stores.leases(), stores.plans(), null, EngineStandIn.with(runtime), transcript, jdbc);

        runtime.setVariable(phase, "planHash", hash);
        assertThat(check.requireApproved(run, EmptyPlan.class).cluster()).isEqualTo("east");

        runtime.setVariable(phase, "planHash", "altered");
        assertThatThrownBy(() -> check.requireApproved(run, EmptyPlan.class))
                .hasMessageContaining("its fingerprint is altered");
    }
}
