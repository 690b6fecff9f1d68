package io.quiesce.run.step;

import static io.quiesce.record.transcript.TestRows.text;
import static io.quiesce.run.execution.Diagrams.step;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.run.execution.Work;
import io.quiesce.support.InEngine;
import io.quiesce.support.OutputCapture;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.runtime.Incident;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.dao.TransientDataAccessResourceException;

/** Any fault that keeps a step from ending is visible and can be fixed. No run is lost. */
@InEngine
@ExtendWith(OutputCapture.class)
@Tag(Part.STORIES)
class StuckWorkIT extends EngineWithToldSteps {

    @Autowired
    Work work;

    @Autowired
    IdentityService identity;

    @Test
    void anOutcomeThatCannotBeUsedIsKeptAndGoesOnAfterMending() {
        steps.tell("broken gateway", context -> Outcome.done(Map.of("left", 3)));
        String run = runs.start(needingAMissingVariable("brokenGateway"), "broken gateway");
        Incident incident = runs.awaitIncident(run);

        assertThat(incident.getIncidentType()).isEqualTo("stepOutcome");
        assertThat(incident.getActivityId()).isEqualTo("Task_Step");
        assertThat(incident.getIncidentMessage()).contains("missing");
        assertThat(incident.getConfiguration()).isEqualTo(runs.workId(run));
        assertThat(runs.workState(run)).isEqualTo("STUCK");
        assertThat(text(jdbc, "select outcome from work where root_id = ?", run))
                .contains("left");

        runtime.setVariable(run, "missing", "yes");
        assertThat(work.retry(runs.workId(run))).isTrue();

        runs.awaitOver(run);
        assertThat(steps.asked("broken gateway")).hasSize(1);
        assertThat(runs.workState(run)).isEqualTo("CLOSED");
        assertThat(work.retry(runs.workId(run))).isFalse();
    }

    @Test
    void aRetryWithoutMendingIsStuckAgain() {
        steps.tell("not mended", context -> Outcome.done());
        String run = runs.start(needingAMissingVariable("notMended"), "not mended");
        String first = runs.awaitIncident(run).getId();

        work.retry(runs.workId(run));

        runs.awaitWorkState(run, "STUCK");
        assertThat(runs.awaitIncident(run).getId()).isNotEqualTo(first);
    }

    @Test
    void aPersonWithoutRightsOnTheEngineMayRetryWhenThePageLetsThem() {
        steps.tell("retry by a person", context -> Outcome.done());
        String run = runs.start(needingAMissingVariable("retryByAPerson"), "retry by a person");
        runs.awaitIncident(run);
        runtime.setVariable(run, "missing", "yes");

        identity.setAuthentication("nobody", List.of());
        try {
            work.retry(runs.workId(run));
            assertThat(identity.getCurrentAuthentication().getUserId()).isEqualTo("nobody");
        } finally {
            identity.clearAuthentication();
        }

        runs.awaitOver(run);
    }

    @Test
    void aFailureThatNoEventCatchesIsAnIncidentAndNoSilentEnd() {
        String run = start("uncaught", context -> Outcome.failed(Failure.of(NO_ANSWER, "s", "It did not work.")));

        assertThat(runs.awaitIncident(run).getIncidentMessage()).contains("StepFailed");
        assertThat(runs.isOver(run)).isFalse();
        assertThat(runs.workState(run)).isEqualTo("STUCK");
    }

    @Test
    void aBrokenStepIsAnIncidentAndIsDoneAgainByRetry() {
        AtomicInteger times = new AtomicInteger();
        String run = start("broken", context -> {
            if (times.incrementAndGet() == 1) {
                throw new NullPointerException("nobody thought of this");
            }
            return Outcome.done();
        });

        assertThat(runs.awaitIncident(run).getIncidentMessage()).contains("nobody thought of this");
        assertThat(runs.workState(run)).isEqualTo("STUCK");
        assertThat(work.retry(runs.workId(run))).isTrue();
        runs.awaitOver(run);
        assertThat(times).hasValue(2);
    }

    @Test
    void aStepThatEndsInAnErrorOfTheMachineIsAnIncidentToo() {
        String run = start("error", context -> {
            throw new NoClassDefFoundError("a class that a jar forgot");
        });

        assertThat(runs.awaitIncident(run).getIncidentMessage()).contains("a class that a jar forgot");
    }

    @Test
    void aPassingTroubleOfTheDatabaseWithinAStepIsTriedAgain() {
        AtomicInteger times = new AtomicInteger();
        String run = start("passing", context -> {
            if (times.incrementAndGet() == 1) {
                throw new TransientDataAccessResourceException("the database restarts");
            }
            return Outcome.done();
        });

        runs.awaitOver(run);
        assertThat(times).hasValue(2);
    }

    @Test
    void workIsTriedAgainAfterItsTableWasAway(CapturedOutput log) {
        Hang hang = steps.hanging(Outcome.done());
        String run = start("table away", hang);
        hang.awaitBegun(1);

        jdbc.sql("alter table work rename to work_elsewhere").update();
        try {
            hang.letGo();
            // the step's outcome cannot be stored
            await().atMost(PATIENCE).until(() -> log.getOut().contains("was interrupted by the database"));
        } finally {
            jdbc.sql("alter table work_elsewhere rename to work").update();
        }

        runs.awaitOver(run);
        assertThat(steps.asked("table away")).hasSize(2);
    }

    /** After the step a gateway asks for a variable that nobody sets. */
    private static BpmnModelInstance needingAMissingVariable(String id) {
        return step(Bpmn.createExecutableProcess(id).startEvent(), "Task_Step")
                .exclusiveGateway("Gateway_Question")
                .condition("yes", "${missing == 'yes'}")
                .endEvent("End_Yes")
                .moveToNode("Gateway_Question")
                .condition("no", "${missing == 'no'}")
                .endEvent("End_No")
                .done();
    }
}
