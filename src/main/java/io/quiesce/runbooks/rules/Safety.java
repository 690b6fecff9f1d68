package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.Deeds.Choice;
import io.quiesce.work.StepDescription;
import io.quiesce.work.StepOrder;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/**
 * Checks that each step comes after its prerequisites, and is followed by the steps that it owes. This must hold on
 * every path through the runbook and its phases.
 */
final class Safety {

    /** A breach of these rules sends a run along other paths than the editor intended. */
    private static final Set<Rule> MISLEADING = EnumSet.of(
            Rule.BROKEN_EXPRESSION,
            Rule.UNDEFINED_VARIABLE,
            Rule.MISSING_PARAMETER,
            Rule.REFUSED_VALUE,
            Rule.UNKNOWN_OUTCOME,
            Rule.ABANDONMENT_IGNORED,
            Rule.CHOICES_NOT_OFFERED,
            Rule.FOREIGN_CODE);

    private final Contents contents;
    private final Deeds deeds;
    private final Answers answers;
    private final Walk walk;
    private final Set<Breach> breaches = new LinkedHashSet<>();
    private final Set<Turn> turns = new LinkedHashSet<>();

    /** The tasks at which a second person may be asked although the first has not asked for force. */
    private final Map<UserTask, Diagram> unasked = new LinkedHashMap<>();

    /** A visit to a step for one of its ordered choices. The path tells which choices came before. */
    private record Turn(Diagram diagram, ServiceTask task, Choice choice, Path path) {}

    private Safety(Contents contents, Set<Place> broken) {
        this.contents = contents;
        this.deeds = new Deeds(contents);
        this.answers = new Answers(contents);
        this.walk = new Walk(contents, deeds, this::at, broken);
    }

    /** An element of a file. */
    record Place(String file, String element) {}

    /** @param others the breaches of other rules, whose consequences are not reported again */
    static List<Breach> of(Contents contents, List<Breach> others) {
        Set<Place> broken = others.stream()
                .filter(breach -> MISLEADING.contains(breach.rule()))
                .map(breach -> new Place(breach.file(), breach.element()))
                .collect(Collectors.toSet());
        Safety safety = new Safety(contents, broken);
        contents.all()
                .filter(diagram -> diagram.isStartable() && ProcessRules.takesLease(diagram))
                .forEach(safety::follow);
        safety.outOfOrder();
        safety.waitForNobody();
        safety.walk.standstills().forEach(safety::standstill);
        safety.breaches.addAll(safety.answers.breaches());
        return safety.walk.isWhole() ? List.copyOf(safety.breaches) : List.of();
    }

    private void follow(Diagram runbook) {
        List<Diagram> reached = contents.reachedFrom(runbook).stream()
                .sorted()
                .flatMap(id -> Stream.ofNullable(contents.diagrams().get(id)))
                .toList();
        boolean makesPlan = reached.stream()
                .flatMap(diagram -> contents.stepsOf(diagram).values().stream())
                .anyMatch(Deeds::isSurvey);
        List<Path> ends = walk.from(runbook, deeds.start(makesPlan));
        reached.forEach(diagram -> contents.stepsOf(diagram).forEach((task, step) -> {
            if (!step.order().owes().isEmpty() && lacks(ends, Deeds.settled(step.bean()))) {
                breach(
                        Rule.STEP_WITHOUT_ITS_END,
                        diagram,
                        task,
                        "A run of %s can end without '%s' after it."
                                .formatted(runbook.id(), names(step.order().owes())),
                        "Draw that step behind it, on every path to an end.");
            }
        }));
        if (lacks(ends, Deeds.NOTHING_IN_FLIGHT)) {
            breach(
                    Rule.STEP_WITHOUT_ITS_END,
                    runbook,
                    runbook.process(),
                    "An abort ends the run without 'Clean up', and what a step does on the nodes goes on.",
                    "Draw Clean up into the event sub-process that waits for the abort.");
        }
    }

    private static boolean lacks(List<Path> ends, String fact) {
        return ends.stream().anyMatch(end -> !Deeds.has(end, fact));
    }

    private void at(Diagram diagram, FlowNode node, Path path) {
        answers.ledTo(diagram, node, path);
        if (isDoneAtOnce(node) && deeds.isInOrder(diagram, node)) {
            breach(
                    Rule.STEP_TOO_EARLY,
                    diagram,
                    node,
                    "It is done for all nodes at the same time, and they have to go one after the other.",
                    "Choose a sequential multi-instance.");
        }
        if (node instanceof ServiceTask task) {
            contents.step(task).ifPresent(step -> before(diagram, task, step, path));
        } else if (node instanceof UserTask task) {
            asking(diagram, task, path);
        } else if (node instanceof EndEvent end) {
            ended(diagram, end, path);
        }
    }

    private static boolean isDoneAtOnce(FlowNode node) {
        return node.getChildElementsByType(MultiInstanceLoopCharacteristics.class).stream()
                .anyMatch(loop -> !loop.isSequential());
    }

    private void before(Diagram diagram, ServiceTask task, StepDescription step, Path path) {
        StepOrder order = step.order();
        boolean isApproved = isActOfEditor(task) ? mayAct(path) : !order.plan() || Deeds.has(path, Path.APPROVED);
        if (!isApproved) {
            breach(
                    Rule.PLAN_NOT_APPROVED,
                    diagram,
                    task,
                    "A run can come to it without a plan that a person has approved.",
                    "Draw a survey and Approve plan before it, and let only 'approve' lead to it.");
        }
        if (!order.force().isEmpty() && !Deeds.has(path, StepOrder.FORCE + order.force())) {
            breach(
                    Rule.FORCE_NOT_CONFIRMED,
                    diagram,
                    task,
                    "A run can come to it although nobody has chosen '%s' and had it confirmed by a second person."
                            .formatted(order.force()),
                    "Let a choice of the property 'forceful' lead to Confirm force, and only 'confirm' to this step.");
        }
        order.needs().stream()
                .filter(need -> need.stream().noneMatch(one -> Deeds.has(path, one)))
                .forEach(need -> breach(
                        Rule.STEP_TOO_EARLY,
                        diagram,
                        task,
                        "A run can come to it before '%s' has done its work.".formatted(names(need)),
                        "Draw that step before it on every path."));
        deeds.choice(task, path, walk.values()).ifPresent(choice -> turns.add(new Turn(diagram, task, choice, path)));
    }

    /** Whether the task runs a command of the editor's own that changes something on the hosts. */
    private static boolean isActOfEditor(ServiceTask task) {
        return Optional.ofNullable(Diagram.inputs(task).get("acts"))
                .filter(acts -> acts.getTextContent().strip().equals("yes"))
                .isPresent();
    }

    private static boolean mayAct(Path path) {
        return Deeds.has(path, Path.APPROVED) || Deeds.has(path, Deeds.NO_PLAN);
    }

    private void asking(Diagram diagram, UserTask task, Path path) {
        if (Question.of(task).isConfirmation() && path.asked().isEmpty() && !Deeds.isAnything(path)) {
            unasked.put(task, diagram);
        }
        if (Question.of(task).isApproval() && !Deeds.has(path, Deeds.SURVEYED) && !Deeds.has(path, Deeds.NO_PLAN)) {
            breach(
                    Rule.PLAN_NOT_APPROVED,
                    diagram,
                    task,
                    "A run can come to it before a survey has made a plan.",
                    "Draw the survey before it on every path.");
        }
    }

    /** A phase must not end with the outcome "done" when its own probe last found the work unfinished. */
    private void ended(Diagram diagram, EndEvent end, Path path) {
        if (Deeds.isAnything(path)
                || diagram.isStartable()
                || !Outcomes.value(end).equals(Optional.of("done"))) {
            return;
        }
        contents.stepsOf(diagram).values().stream()
                .filter(step -> !step.order().doneWhen().isEmpty())
                // STEP_WITHOUT_ITS_END covers the steps that owe a follow-up
                .filter(step -> step.order().owes().isEmpty())
                .filter(step -> path.undone().contains(Path.NOT_SEEN + step.bean()))
                .forEach(step -> breach(
                        Rule.DONE_UNSEEN,
                        diagram,
                        end,
                        "A run can come to this end although '%s' has last set '%s' to false."
                                .formatted(step.name(), step.order().doneWhen()),
                        "Lead here only where '%s' is true, or give the end another outcome."
                                .formatted(step.order().doneWhen())));
    }

    /** Reports confirmations without a request for force, unless the file already breaks FORCE_NOT_CONFIRMED. */
    private void waitForNobody() {
        Set<String> refused = breaches.stream()
                .filter(breach -> breach.rule() == Rule.FORCE_NOT_CONFIRMED)
                .map(Breach::file)
                .collect(Collectors.toSet());
        unasked.forEach((task, diagram) -> {
            if (!refused.contains(diagram.file())) {
                breach(
                        Rule.ENDLESS_WAIT,
                        diagram,
                        task,
                        "A run can come to it although nobody has asked for force. Then nobody may answer it.",
                        "Let only a choice of the property 'forceful' lead to it.");
            }
        });
    }

    private void standstill(FlowNode gateway, Diagram diagram) {
        breach(
                Rule.ENDLESS_WAIT,
                diagram,
                gateway,
                "It waits for a run on each of its incoming flows, and a run can come by one of them only.",
                "Let the flows meet in an exclusive gateway before it.");
    }

    /** Reports choices that run out of order. Ignores an earlier choice that no path uses. */
    private void outOfOrder() {
        Set<String> taken = turns.stream().map(turn -> turn.choice().fact()).collect(Collectors.toSet());
        turns.forEach(turn -> turn.choice().earlier().stream()
                .filter(earlier -> taken.contains(earlier.fact()) && !Deeds.has(turn.path(), earlier.fact()))
                .forEach(earlier -> breach(
                        Rule.STEP_TOO_EARLY,
                        turn.diagram(),
                        turn.task(),
                        "A run can come to it for '%s' before it was done for '%s'."
                                .formatted(turn.choice().one(), earlier.one()),
                        "Take them one after the other, in the order %s."
                                .formatted(String.join(", ", turn.choice().all())))));
    }

    private String names(Collection<String> beans) {
        return new TreeSet<>(beans)
                .stream()
                        .map(bean -> contents.steps()
                                .find(bean)
                                .map(StepDescription::name)
                                .orElse(bean.replace(StepOrder.FORCE, "")))
                        .collect(Collectors.joining("' or '"));
    }

    private void breach(Rule rule, Diagram diagram, BaseElement element, String problem, String remedy) {
        breaches.add(diagram.breach(rule, element, problem, remedy));
    }
}
