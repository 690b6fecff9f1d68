package io.quiesce.runbooks.rules.model;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.files.FileText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.jspecify.annotations.Nullable;

/**
 * A parsed deployment, with the steps, the inventory and the original runbooks that the rules check it against.
 *
 * @param read the parsed diagrams and forms
 * @param reached the processes that people may start, and those that they call, directly or through others
 */
public record Contents(
        Submission submission,
        ReadFiles read,
        Set<String> reached,
        StepCatalogue steps,
        Inventory inventory,
        Originals originals) {

    /** The bean name of the step that takes the cluster lock. */
    public static final String LOCK_STEP = "takeLease";

    private static final Set<String> CHECKS = Set.of("runCheck", "checkByCommand");

    public static Contents of(
            Submission submission, StepCatalogue steps, Inventory inventory, Originals originals, WorkBudget budget) {
        ReadFiles read = new ReadFiles(submission, budget);
        Stream<Diagram> runbooks = read.diagrams().values().stream().filter(Diagram::isStartable);
        return new Contents(submission, read, reached(read.diagrams(), runbooks), steps, inventory, originals);
    }

    /** For reading a deployed runbook, which needs neither the inventory nor the originals. */
    public static Contents of(Map<String, FileText> files, StepCatalogue steps) {
        return of(
                new Submission(files, Optional.empty()),
                steps,
                new Inventory(List.of()),
                Map::of,
                WorkBudget.unlimited());
    }

    public WorkBudget budget() {
        return read.budget();
    }

    /** The names of all its resources, in order. */
    public List<String> files() {
        return List.copyOf(submission.files().keySet());
    }

    /** The executable processes, by id. */
    public Map<String, Diagram> diagrams() {
        return read.diagrams();
    }

    /** The forms, in the order of their ids. */
    public Collection<ParsedForm> forms() {
        return read.forms().values();
    }

    public Optional<ParsedForm> form(@Nullable String id) {
        Optional<ParsedForm> form = Optional.ofNullable(read.forms().get(String.valueOf(id)));
        form.ifPresent(found -> budget().spend(4L * found.form().size()));
        return form;
    }

    /** Returns the variables that a form submits; none if the form is missing. */
    public Set<String> submittedBy(@Nullable String formId) {
        return form(formId).map(ParsedForm::keys).orElse(Set.of());
    }

    /** Returns the ids of the given processes and of all that they call, directly or indirectly. */
    private static Set<String> reached(Map<String, Diagram> diagrams, Stream<Diagram> from) {
        Set<Diagram> reached = Diagram.reachable(
                from.toList(),
                diagram -> diagram.calledIds().stream()
                        .map(diagrams::get)
                        .filter(Objects::nonNull)
                        .toList());
        return reached.stream().map(Diagram::id).collect(Collectors.toSet());
    }

    /** Returns the caller and all processes that it calls, directly or indirectly, in the order of their ids. */
    public List<Diagram> reachedFrom(Diagram caller) {
        Set<String> ids = reached(diagrams(), Stream.of(caller));
        return ids.stream().sorted().map(diagrams()::get).toList();
    }

    /** Returns the service tasks in an element and in the processes that it calls. */
    public Stream<ServiceTask> tasksWithin(Diagram diagram, FlowNode node) {
        Stream<ServiceTask> ofCalled = diagram.subtreeOf(node, CallActivity.class)
                .flatMap(call -> called(call).stream())
                .flatMap(phase -> reachedFrom(phase).stream())
                .flatMap(phase -> phase.all(ServiceTask.class));
        return Stream.concat(diagram.subtreeOf(node, ServiceTask.class), ofCalled);
    }

    public Stream<StepDescription> stepsWithin(Diagram diagram, FlowNode node) {
        return tasksWithin(diagram, node).flatMap(task -> step(task).stream());
    }

    public static Stream<Violation> tenant(Contents contents) {
        return contents.submission().tenant().stream()
                .map(tenant -> new Violation(
                        "the deployment",
                        Rule.TENANT_GIVEN,
                        "It is for the tenant '%s', and nobody could start its runbooks.".formatted(tenant),
                        "Leave 'Tenant ID' empty."));
    }

    public Stream<Diagram> all() {
        return diagrams().values().stream();
    }

    /** Returns the clusters that a process may run on, going by the stacks of the runbooks that reach it. */
    public List<Cluster> clustersOf(Diagram diagram) {
        List<String> runbooks = runbooksOf(diagram).stream().map(Diagram::id).toList();
        return inventory.clusters().stream()
                .filter(cluster -> runbooks.stream().anyMatch(cluster.stack()::ownsRunbook))
                .toList();
    }

    /** Whether only whole-cluster runbooks reach the process. Ignores unknown runbooks, which another rule reports. */
    public boolean isAboutNoNode(Diagram diagram) {
        List<Diagram> known = runbooksOf(diagram).stream()
                .filter(runbook -> originals.startOf(runbook.id()).isPresent())
                .toList();
        return !known.isEmpty() && known.stream().noneMatch(this::isForOneNode);
    }

    /** Where the node is optional, the start form decides: without a field for it, a person cannot choose one. */
    private boolean isForOneNode(Diagram runbook) {
        RunbookStartVariables start = originals.startOf(runbook.id()).orElseThrow();
        return start.required().contains(NodeSelector.NODE)
                || (start.isForOneNode()
                        && runbook.childrenOf(runbook.process(), StartEvent.class)
                                .anyMatch(event -> form(event.getCamundaFormRef())
                                        .map(form -> form.keys().contains(NodeSelector.NODE))
                                        .orElse(true)));
    }

    /** Returns the runbooks that are this process or call it, directly or indirectly. */
    public List<Diagram> runbooksOf(Diagram diagram) {
        return all().filter(Diagram::isStartable)
                .filter(runbook -> reachedFrom(runbook).contains(diagram))
                .toList();
    }

    /** Returns the call activities in the deployment that call this process. */
    public List<Located<CallActivity>> callsOf(Diagram called) {
        List<Located<CallActivity>> calls = read.callsOf(called.id());
        budget().spend((long) calls.size() * WorkBudget.PER_ELEMENT);
        return calls;
    }

    /** Returns the elements of a type in all diagrams. */
    public <T extends FlowElement> List<Located<T>> elements(Class<T> type) {
        List<Located<T>> found = new ArrayList<>();
        for (Diagram diagram : diagrams().values()) {
            diagram.all(type).forEach(element -> found.add(new Located<>(diagram, element)));
        }
        return found;
    }

    public Stream<Located<CallActivity>> calls() {
        return elements(CallActivity.class).stream();
    }

    /** The process that a call names, if it is in the deployment. */
    public Optional<Diagram> called(CallActivity call) {
        return Optional.ofNullable(diagrams().get(String.valueOf(call.getCalledElement())));
    }

    /** Whether some step sets a variable, or reads it from the run. */
    public boolean isOfSteps(String variable) {
        budget().spend(steps.all().size());
        return steps.all().stream()
                .anyMatch(step -> step.sets().containsKey(variable)
                        || step.input(variable)
                                .filter(input -> input.variable() && !input.ofCall())
                                .isPresent());
    }

    /** Whether each file could be read, and each process that is called is there. */
    public boolean isWhole() {
        return read.violations().isEmpty()
                && calls().allMatch(call -> called(call.element()).isPresent());
    }

    /** Returns the step that a service task names; empty if there is no such step. */
    public Optional<StepDescription> step(ServiceTask task) {
        return Diagram.bean(task).flatMap(steps::find);
    }

    /** Returns the variables that a step sets when it ends, including those whose names the editor chose. */
    public Set<String> setBy(ServiceTask task) {
        Set<String> names = new HashSet<>(namedBy(task));
        step(task).ifPresent(step -> names.addAll(step.sets().keySet()));
        return names;
    }

    /** Returns the names that the editor chose for the results of a step. */
    public List<String> namedBy(ServiceTask task) {
        return step(task).stream()
                .flatMap(step -> step.inputs().stream())
                .filter(input -> input.kind() == InputKind.NAME)
                .flatMap(input -> Stream.ofNullable(Diagram.inputs(task).get(input.name())))
                .map(named -> named.getTextContent().strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** Returns the service tasks of a diagram. Leaves out those with an unknown step. */
    public List<StepTask> stepsOf(Diagram diagram) {
        return diagram.all(ServiceTask.class)
                .map(task -> step(task).map(step -> new StepTask(diagram, task, step)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether the task may raise {@code StepFailed}. False for a check, which can fail only on some paths. */
    public boolean mayFail(ServiceTask task) {
        return !isCheck(task) && step(task).stream().anyMatch(step -> step.raisesStepFailed() && !step.refusesOnly());
    }

    public static boolean isCheck(ServiceTask task) {
        return Diagram.bean(task).filter(CHECKS::contains).isPresent();
    }

    /** Returns the service tasks of all diagrams. Leaves out those with an unknown step. */
    public Stream<StepTask> stepTasks() {
        return all().flatMap(diagram -> stepsOf(diagram).stream());
    }
}
