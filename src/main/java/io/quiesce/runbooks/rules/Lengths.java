package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.ParsedForm;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.StepTask;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.Definitions;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SignalEventDefinition;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.jspecify.annotations.Nullable;

/** Checks that the texts of an element fit their database columns. Otherwise a run would stop there. */
record Lengths(String file, String elementId, List<Violation> violations) {

    private static final Pattern EXPRESSION = Pattern.compile("[$#]\\{[^}]*}");

    /** The engine appends this suffix to the id of a multi-instance activity. */
    private static final String REPEATED = "#multiInstanceBody";

    public static Stream<Violation> textTooLong(Contents contents) {
        List<Violation> violations = new ArrayList<>();
        contents.files().forEach(file -> new Lengths(file, "", violations).check(StoredTextKind.FILE_NAME, file));
        contents.all()
                .forEach(diagram ->
                        new Lengths(diagram.file(), diagram.id(), violations).checkProcess(diagram.process()));
        for (Located<FlowElement> at : contents.elements(FlowElement.class)) {
            new Lengths(at.diagram().file(), at.element().getId(), violations).checkElement(contents, at.element());
        }
        contents.forms().forEach(form -> new Lengths(form.file(), form.id(), violations).checkForm(form));
        return violations.stream().distinct();
    }

    private void check(StoredTextKind kind, @Nullable String text) {
        // the length of an expression's value is known only at run time
        int length = text == null ? 0 : EXPRESSION.matcher(text).replaceAll("").length();
        if (length > kind.maxLength()) {
            String problem =
                    "The %s has %d characters, but the limit is %d.".formatted(kind.label(), length, kind.maxLength());
            violations.add(new Violation(file, elementId, Rule.TEXT_TOO_LONG, problem, "Shorten it."));
        }
    }

    private void checkEach(StoredTextKind kind, @Nullable String list) {
        if (list != null) {
            Stream.of(list.split(",")).forEach(word -> check(kind, word.strip()));
        }
    }

    private void checkForm(ParsedForm form) {
        check(StoredTextKind.FORM_ID, form.id());
        form.keys().forEach(key -> check(StoredTextKind.VARIABLE_NAME, key));
    }

    private void checkProcess(Process process) {
        check(StoredTextKind.PROCESS_ID, process.getId());
        check(StoredTextKind.PROCESS_NAME, process.getName());
        check(StoredTextKind.VERSION_TAG, process.getCamundaVersionTag());
        if (process.getParentElement() instanceof Definitions definitions) {
            // the engine stores the target namespace as the category of the process
            check(StoredTextKind.NAMESPACE, definitions.getTargetNamespace());
        }
        checkEach(StoredTextKind.PERSON, process.getCamundaCandidateStarterUsers());
        checkEach(StoredTextKind.GROUP, process.getCamundaCandidateStarterGroups());
    }

    private void checkElement(Contents contents, FlowElement element) {
        boolean isRepeated = Diagram.loops(element).findAny().isPresent();
        check(StoredTextKind.ELEMENT_ID, isRepeated ? elementId + REPEATED : elementId);
        if (element instanceof FlowNode) {
            check(StoredTextKind.ELEMENT_NAME, element.getName());
        }
        if (element instanceof UserTask task) {
            checkTask(task);
        } else if (element instanceof CatchEvent event) {
            checkEvent(event);
        }
        checkVariables(contents, element);
    }

    private void checkTask(UserTask task) {
        task.getDocumentations().forEach(text -> check(StoredTextKind.DOCUMENTATION, text.getTextContent()));
        check(StoredTextKind.PERSON, task.getCamundaAssignee());
        checkEach(StoredTextKind.PERSON, task.getCamundaCandidateUsers());
        checkEach(StoredTextKind.GROUP, task.getCamundaCandidateGroups());
        ExtensionProperty.find(task, "choices").ifPresent(choices -> checkEach(StoredTextKind.CHOICE, choices));
    }

    private void checkEvent(CatchEvent event) {
        Diagram.definitions(event, MessageEventDefinition.class)
                .map(MessageEventDefinition::getMessage)
                .filter(Objects::nonNull)
                .forEach(message -> check(StoredTextKind.EVENT_NAME, message.getName()));
        Diagram.definitions(event, SignalEventDefinition.class)
                .map(SignalEventDefinition::getSignal)
                .filter(Objects::nonNull)
                .forEach(signal -> check(StoredTextKind.EVENT_NAME, signal.getName()));
        Diagram.definitions(event, TimerEventDefinition.class)
                .flatMap(timer -> Stream.of(timer.getTimeDate(), timer.getTimeDuration(), timer.getTimeCycle()))
                .filter(Objects::nonNull)
                // the engine stores a timer's expression itself, so its length counts
                .forEach(time -> check(
                        StoredTextKind.TIMER, time.getTextContent().strip().replaceAll("[{}]", " ")));
    }

    private void checkVariables(Contents contents, FlowElement element) {
        Diagram.inputs(element).forEach((name, input) -> {
            if (!isRefusedByStep(contents, element, input)) {
                checkVariable(name, StepTask.text(input).orElse(null));
            }
        });
        Diagram.outputs(element).forEach(output -> checkVariable(output.getCamundaName(), output.getTextContent()));
        Diagram.extensions(element, CamundaIn.class)
                .forEach(in -> checkVariable(in.getCamundaTarget(), in.getCamundaSourceExpression()));
        Diagram.extensions(element, CamundaOut.class)
                .forEach(out -> checkVariable(out.getCamundaTarget(), out.getCamundaSourceExpression()));
    }

    private void checkVariable(@Nullable String name, @Nullable String value) {
        check(StoredTextKind.VARIABLE_NAME, name);
        check(StoredTextKind.VALUE, value);
    }

    /** {@link ParameterRules} reports a value that the step refuses, with a more precise message. */
    private static boolean isRefusedByStep(Contents contents, FlowElement element, CamundaInputParameter input) {
        return element instanceof ServiceTask task
                && contents.step(task)
                        .flatMap(step -> step.input(String.valueOf(input.getCamundaName())))
                        .flatMap(known -> known.refusal(input.getTextContent()))
                        .isPresent();
    }
}
