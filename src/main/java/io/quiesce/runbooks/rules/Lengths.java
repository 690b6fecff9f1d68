package io.quiesce.runbooks.rules;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.Definitions;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Message;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.Signal;
import org.camunda.bpm.model.bpmn.instance.SignalEventDefinition;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/** Checks that each text fits its database column. Otherwise a run would stop when it reaches the element. */
final class Lengths {

    private static final Pattern EXPRESSION = Pattern.compile("[$#]\\{[^}]*}");

    /** The engine appends this suffix to the id of a multi-instance activity. */
    private static final String REPEATED = "#multiInstanceBody";

    private Lengths() {}

    /** A text, and how the database keeps it. */
    private record Text(Stored as, @Nullable String text) {

        private int length() {
            // the length of an expression's value is known only at run time
            return text == null ? 0 : EXPRESSION.matcher(text).replaceAll("").length();
        }

        Optional<String> problem() {
            return length() > as.longest()
                    ? Optional.of("The %s has %d characters, and the database keeps %d."
                            .formatted(as.what(), length(), as.longest()))
                    : Optional.empty();
        }
    }

    static Stream<Breach> textTooLong(Contents contents) {
        return Stream.of(
                        contents.files().stream()
                                .flatMap(file -> tooLong(file, "", Stream.of(new Text(Stored.FILE_NAME, file)))),
                        contents.all()
                                .flatMap(
                                        diagram -> tooLong(diagram.file(), diagram.id(), ofProcess(diagram.process()))),
                        contents.all().flatMap(diagram -> diagram.all(FlowElement.class)
                                .flatMap(element ->
                                        tooLong(diagram.file(), element.getId(), ofElement(contents, element)))),
                        contents.forms().values().stream()
                                .flatMap(form -> tooLong(form.file(), form.id(), ofForm(form))))
                .flatMap(breaches -> breaches);
    }

    private static Stream<Breach> tooLong(String file, String element, Stream<Text> texts) {
        return texts.flatMap(text -> text.problem().stream())
                .distinct()
                .map(problem -> new Breach(file, element, Rule.TEXT_TOO_LONG, problem, "Shorten it."));
    }

    private static Stream<Text> ofForm(Form form) {
        return Stream.concat(
                Stream.of(new Text(Stored.FORM_ID, form.id())),
                form.keys().stream().map(key -> new Text(Stored.VARIABLE_NAME, key)));
    }

    private static Stream<Text> ofProcess(Process process) {
        return Stream.of(
                        Stream.of(
                                new Text(Stored.PROCESS_ID, process.getId()),
                                new Text(Stored.PROCESS_NAME, process.getName()),
                                new Text(Stored.VERSION_TAG, process.getCamundaVersionTag())),
                        namespace(process.getParentElement()),
                        list(Stored.PERSON, process.getCamundaCandidateStarterUsers()),
                        list(Stored.GROUP, process.getCamundaCandidateStarterGroups()))
                .flatMap(texts -> texts);
    }

    /** The engine stores the target namespace as the category of the process. */
    private static Stream<Text> namespace(ModelElementInstance file) {
        return file instanceof Definitions definitions
                ? Stream.of(new Text(Stored.NAMESPACE, definitions.getTargetNamespace()))
                : Stream.empty();
    }

    private static Stream<Text> ofElement(Contents contents, FlowElement element) {
        return Stream.of(
                        Stream.of(new Text(Stored.ELEMENT_ID, storedId(element))),
                        element instanceof FlowNode
                                ? Stream.of(new Text(Stored.ELEMENT_NAME, element.getName()))
                                : Stream.<Text>empty(),
                        element instanceof UserTask task ? ofTask(task) : Stream.<Text>empty(),
                        element instanceof CatchEvent event ? ofEvent(event) : Stream.<Text>empty(),
                        variables(contents, element))
                .flatMap(texts -> texts);
    }

    private static String storedId(FlowElement element) {
        return element instanceof Activity activity
                        && !activity.getChildElementsByType(MultiInstanceLoopCharacteristics.class)
                                .isEmpty()
                ? element.getId() + REPEATED
                : element.getId();
    }

    private static Stream<Text> ofTask(UserTask task) {
        return Stream.of(
                        task.getDocumentations().stream()
                                .map(documentation -> new Text(Stored.DOCUMENTATION, documentation.getTextContent())),
                        Stream.of(new Text(Stored.PERSON, task.getCamundaAssignee())),
                        list(Stored.PERSON, task.getCamundaCandidateUsers()),
                        list(Stored.GROUP, task.getCamundaCandidateGroups()),
                        Diagram.property(task, "choices").stream().flatMap(choices -> list(Stored.CHOICE, choices)))
                .flatMap(texts -> texts);
    }

    private static Stream<Text> list(Stored as, @Nullable String words) {
        return words == null ? Stream.empty() : Stream.of(words.split(",")).map(word -> new Text(as, word.strip()));
    }

    private static Stream<Text> ofEvent(CatchEvent event) {
        return Stream.of(
                        Diagram.definitions(event, MessageEventDefinition.class).stream()
                                .map(MessageEventDefinition::getMessage)
                                .filter(message -> message != null)
                                .map(Message::getName)
                                .map(name -> new Text(Stored.EVENT_NAME, name)),
                        Diagram.definitions(event, SignalEventDefinition.class).stream()
                                .map(SignalEventDefinition::getSignal)
                                .filter(signal -> signal != null)
                                .map(Signal::getName)
                                .map(name -> new Text(Stored.EVENT_NAME, name)),
                        Diagram.definitions(event, TimerEventDefinition.class).stream()
                                .flatMap(timer ->
                                        Stream.of(timer.getTimeDate(), timer.getTimeDuration(), timer.getTimeCycle()))
                                .filter(time -> time != null)
                                // the engine stores a timer's expression itself, so its length counts
                                .map(time -> new Text(
                                        Stored.TIMER,
                                        time.getTextContent().strip().replaceAll("[{}]", " "))))
                .flatMap(texts -> texts);
    }

    /** Returns the names and values of an element's parameters, and of a call's in and out mappings. */
    private static Stream<Text> variables(Contents contents, FlowElement element) {
        return Stream.of(
                        Diagram.inputs(element).entrySet().stream()
                                .filter(input -> !isRefusedByStep(contents, element, input.getValue()))
                                .flatMap(input -> variable(
                                        input.getKey(),
                                        ParameterRules.text(input.getValue()).orElse(""))),
                        Diagram.outputs(element).stream()
                                .flatMap(output -> variable(output.getCamundaName(), output.getTextContent())),
                        Diagram.extensions(element, CamundaIn.class)
                                .flatMap(in -> variable(in.getCamundaTarget(), in.getCamundaSourceExpression())),
                        Diagram.extensions(element, CamundaOut.class)
                                .flatMap(out -> variable(out.getCamundaTarget(), out.getCamundaSourceExpression())))
                .flatMap(texts -> texts);
    }

    /** {@link ParameterRules} reports a value that the step refuses, with a more precise message. */
    private static boolean isRefusedByStep(Contents contents, FlowElement element, CamundaInputParameter input) {
        return element instanceof ServiceTask task
                && contents.step(task)
                        .flatMap(step -> step.input(String.valueOf(input.getCamundaName())))
                        .flatMap(known -> known.refusal(input.getTextContent()))
                        .isPresent();
    }

    private static Stream<Text> variable(@Nullable String name, @Nullable String value) {
        return Stream.of(new Text(Stored.VARIABLE_NAME, name), new Text(Stored.VALUE, value));
    }
}
