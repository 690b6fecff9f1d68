package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A question may close while a page or a program reads it, such as when its wait ends. */
@InEngine
@Tag(Part.STORIES)
class ClosingQuestionIT {

    @Autowired
    Runs runs;

    @Autowired
    ProcessEngine engine;

    private String run = "";
    private String taskId = "";

    @BeforeEach
    void aQuestion() {
        run = runs.start(Bpmn.readModelFromStream(getClass().getResourceAsStream("/engine/decide.bpmn20.xml")), "");
        taskId = runs.awaitTask(run, "Task_Decide").getId();
    }

    @AfterEach
    void endTheRun() {
        engine.getRuntimeService().deleteProcessInstanceIfExists(run, "it is over", false, true, false, false);
    }

    @Test
    void isGoneIfItClosesBeforeItsVariablesAreLoaded() {
        Optional<Map<String, Object>> read = TaskQuestions.readOpenTask(engine, taskId, (task, context) -> {
            task.getExecution();
            CompletableFuture.runAsync(this::endTheRun).join();
            return Optional.of(task.getVariables());
        });

        assertThat(read).isEmpty();
    }

    @Test
    void isGoneIfItClosesBeforeItsExecutionIsLoaded() {
        Optional<String> read = TaskQuestions.readOpenTask(engine, taskId, (task, context) -> {
            CompletableFuture.runAsync(this::endTheRun).join();
            return Optional.of(task.getExecution().getActivityId());
        });

        assertThat(read).isEmpty();
    }

    @Test
    void isNotTakenForClosedIfItIsUnreadable() {
        assertThatThrownBy(() -> TaskQuestions.readOpenTask(engine, taskId, (task, context) -> {
                    throw new IllegalStateException("its form is damaged");
                }))
                .hasMessage("its form is damaged");
    }
}
