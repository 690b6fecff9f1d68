package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.StepVariables;
import io.quiesce.runbooks.forms.FormEscaping;
import io.quiesce.runbooks.forms.FormValues;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import org.camunda.bpm.engine.impl.FormServiceImpl;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.jspecify.annotations.Nullable;

/** The engine's form service, which Tasklist uses. Submits task forms through a {@link TaskAnswer}. */
public final class AnsweredForms extends FormServiceImpl {

    private final TaskVariableOverrides force;
    private final Transcript transcript;
    private final StepVariables stepVariables;

    public AnsweredForms(TaskVariableOverrides force, Transcript transcript, StepVariables stepVariables) {
        this.force = force;
        this.transcript = transcript;
        this.stepVariables = stepVariables;
    }

    @Override
    public VariableMap getTaskFormVariables(String taskId, @Nullable Collection<String> names, boolean deserialize) {
        VariableMap variables = super.getTaskFormVariables(taskId, names, deserialize);
        Map<String, TypedValue> kept = commandExecutor.execute(context -> force.overridesAt(taskId, context));
        return FormValues.withVisibleText(TaskVariableOverrides.overridden(variables, names, kept));
    }

    @Override
    public InputStream getDeployedTaskForm(String taskId) {
        try (InputStream form = super.getDeployedTaskForm(taskId)) {
            String text = new String(form.readAllBytes(), StandardCharsets.UTF_8);
            return new ByteArrayInputStream(FormEscaping.escapeValues(text).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void submitTaskForm(String taskId, @Nullable Map<String, Object> variables) {
        new TaskAnswer(commandExecutor, transcript, stepVariables, taskId, variables).give(() -> {
            super.submitTaskForm(taskId, variables);
            return taskId;
        });
    }

    @Override
    public VariableMap submitTaskFormWithVariablesInReturn(
            String taskId, @Nullable Map<String, Object> variables, boolean deserialize) {
        return new TaskAnswer(commandExecutor, transcript, stepVariables, taskId, variables)
                .give(() -> super.submitTaskFormWithVariablesInReturn(taskId, variables, deserialize));
    }
}
