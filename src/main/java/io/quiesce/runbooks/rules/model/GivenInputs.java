package io.quiesce.runbooks.rules.model;

import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;

/**
 * The texts that one element gives to a step. The element is the step's task, or a call of the step's phase: some steps
 * read their inputs from the call, as the editor wrote them.
 *
 * @param texts the texts that are not blank, in the file's order
 */
public record GivenInputs(Located<?> where, StepDescription step, Map<StepInput, String> texts) {

    public static Stream<GivenInputs> findAll(Contents contents) {
        return contents.stepTasks().flatMap(use -> {
            Map<StepInput, String> ofTask = use.filledInputs();
            GivenInputs own = new GivenInputs(new Located<>(use.diagram(), use.task()), use.step(), ofTask);
            Stream<GivenInputs> ofCalls = use.step().inputs().stream().noneMatch(StepInput::ofCall)
                    ? Stream.empty()
                    : contents.callsOf(use.diagram()).stream().map(call -> ofCall(call, use.step(), ofTask));
            return Stream.concat(Stream.of(own), ofCalls);
        });
    }

    private static GivenInputs ofCall(Located<CallActivity> call, StepDescription step, Map<StepInput, String> ofTask) {
        Map<StepInput, String> texts = new LinkedHashMap<>();
        Diagram.extensions(call.element(), CamundaIn.class).forEach(in -> {
            String text = in.getCamundaSource() == null
                    ? in.getCamundaSourceExpression()
                    : "${" + in.getCamundaSource() + "}";
            step.input(String.valueOf(in.getCamundaTarget()))
                    .filter(input -> input.ofCall() && (input.variable() || !ofTask.containsKey(input)))
                    .filter(input -> text != null && !text.isBlank())
                    .ifPresent(input -> texts.put(input, text));
        });
        step.input(CallActivityInputs.KEEP_AS)
                .filter(StepInput::ofCall)
                .ifPresent(input ->
                        CallActivityInputs.answerName(call.element()).ifPresent(name -> texts.put(input, name)));
        return new GivenInputs(call, step, texts);
    }

    public boolean isOfCall() {
        return where.element() instanceof CallActivity;
    }

    /** Returns the inputs that are constants and valid, by name. */
    public Map<String, String> constants() {
        Map<String, String> constants = new TreeMap<>();
        texts.forEach((input, text) -> {
            if (Expressions.isPlain(text) && input.refusal(text.strip()).isEmpty()) {
                constants.put(input.name(), text.strip());
            }
        });
        return constants;
    }

    /** @param why a sentence without its full stop */
    public Violation refused(String why) {
        return refused(where, why);
    }

    public static Violation refused(Located<?> where, String why) {
        return where.violation(Rule.REFUSED_VALUE, why + ".", "Enter a value in the expected format.");
    }
}
