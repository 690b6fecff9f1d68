package io.quiesce.runbooks.rules;

import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.run.step.StepOrder;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Gateway;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;

/** Models how steps and people's answers change the facts of a {@link Path}. */
public final class PathEffects {

    /** Holds unless a step was interrupted on its hosts and has not been cleaned up. */
    static final String NOTHING_IN_FLIGHT = "nothing in flight";

    /** Holds in a run that makes no plan, and therefore has none to approve. */
    static final String NO_PLAN = "no plan";

    /** Holds in a run that has neither a plan nor an approval. */
    static final String NO_APPROVAL = "no approval";

    /** Holds once there is a plan to approve. */
    static final String PREFLIGHT_DONE = "surveyed";

    static final String CLEAN_UP = "cleanUpRun";
    private static final String PLAN_HASH = "planHash";

    /** The answers that do not skip the failed work. */
    private static final Set<String> SKIPS_NOTHING = Set.of("retry", "wait", "abandon", "reject", "refuse");

    private final Contents contents;

    /** The steps that some other step needs before it. The order rules ask only about these. */
    private final Set<String> needed = new HashSet<>();

    /** The {@link #settledFact} facts that each follow-up step establishes, by its bean name. */
    private final Map<String, Set<String>> settledBy = new HashMap<>();

    private final Map<UserTask, DrawnQuestion> questions = new HashMap<>();

    private final Map<FlowNode, Set<String>> orderedStepsByActivity = new HashMap<>();

    PathEffects(Contents contents) {
        this.contents = contents;
        Set<String> all = new HashSet<>(Set.of(NOTHING_IN_FLIGHT));
        for (StepDescription step : contents.steps().all()) {
            step.order().needs().forEach(needed::addAll);
            for (String follower : step.order().followedBy()) {
                all.add(settledFact(step.bean()));
                settledBy.computeIfAbsent(follower, any -> new HashSet<>()).add(settledFact(step.bean()));
            }
        }
        settledBy.put(CLEAN_UP, all);
    }

    /** At the start of a run nothing is done, and nothing is outstanding. */
    Path start(boolean makesPlan, boolean hasApproval) {
        Path start = Path.START.with(settledBy(CLEAN_UP));
        return makesPlan ? start : start.with(hasApproval ? Set.of(NO_PLAN) : Set.of(NO_PLAN, NO_APPROVAL));
    }

    private Set<String> settledBy(String bean) {
        return settledBy.getOrDefault(bean, Set.of());
    }

    /** Returns the fact that holds while no follow-up of this step is outstanding. */
    static String settledFact(String bean) {
        return "settled " + bean;
    }

    public static boolean isPreflight(StepDescription step) {
        return step.sets().containsKey(PLAN_HASH);
    }

    /** Marks the step's {@link OrderedChoice} as begun, even if the step fails. Marks all choices if it is unknown. */
    Path afterBeginning(ServiceTask task, Path path, Values values) {
        List<String> choices = orderedInput(task).map(StepInput::choices).orElse(List.of());
        if (choices.isEmpty()) {
            return path;
        }
        List<String> begun =
                choice(task, path, values).map(choice -> List.of(choice.one())).orElse(choices);
        return path.with(begun.stream()
                .map(one -> new OrderedChoice(choices, one).fact())
                .toList());
    }

    /** Returns the choice that a task runs for; empty if it has none, or if it is known only at run time. */
    Optional<OrderedChoice> choice(ServiceTask task, Path path, Values values) {
        Optional<StepInput> input = orderedInput(task);
        if (input.isEmpty()) {
            return Optional.empty();
        }
        List<String> choices = input.get().choices();
        String value = values.pathInside(task, path).known().get(input.get().name());
        return value != null && choices.contains(value)
                ? Optional.of(new OrderedChoice(choices, value))
                : Optional.empty();
    }

    private Optional<StepInput> orderedInput(ServiceTask task) {
        return contents.step(task).flatMap(step -> step.order().inOrder().flatMap(step::input));
    }

    /** A failed follow-up step still counts as done, because a person learns of the failure. */
    Path afterFailure(ServiceTask task, Path path) {
        return Diagram.bean(task).map(bean -> path.with(settledBy(bean))).orElse(path);
    }

    List<Path> afterSuccess(ServiceTask task, Path path) {
        Optional<StepDescription> known = contents.step(task);
        if (known.isEmpty()) {
            return List.of(path.withAnything());
        }
        StepDescription step = known.get();
        Path after = path.forgetting(contents.setBy(task)).with(settledBy(step.bean()));
        Set<String> revoked = new HashSet<>(step.order().undoes());
        revoked.retainAll(needed);
        after = after.without(revoked);
        after = isPreflight(step) ? after.without(Set.of(Path.APPROVED)).with(Set.of(PREFLIGHT_DONE)) : after;
        Set<String> settled = step.order().followedBy().isEmpty() ? Set.of() : Set.of(settledFact(step.bean()));
        Path awaitingFollowUp = after.without(settled);
        if (step.order().doneWhen().isEmpty()) {
            Path done = needed.contains(step.bean()) ? awaitingFollowUp.with(Set.of(step.bean())) : awaitingFollowUp;
            Optional<String> pause = step.order().pausesWith().filter(any -> mayPause(task));
            return pause.isEmpty()
                    ? List.of(done)
                    : List.of(done.knowing(Map.of(pause.get(), "false")), after.knowing(Map.of(pause.get(), "true")));
        }
        Set<String> finished = Set.of(step.bean(), Path.NOT_SEEN + step.bean());
        // a probe that reports its work as done needs no follow-up step
        return List.of(
                after.with(finished).with(settled).knowing(step.order().done(true)),
                awaitingFollowUp.without(finished).knowing(step.order().done(false)));
    }

    private static boolean mayPause(ServiceTask task) {
        CamundaInputParameter longWait = Diagram.inputs(task).get("longWait");
        return longWait != null
                && !Set.of("", "step").contains(longWait.getTextContent().strip());
    }

    /** A fork starts the first step of every branch, so those steps are not outstanding on any branch. */
    Path afterFork(Diagram diagram, FlowNode fork, Path path) {
        Set<String> begun = new HashSet<>();
        for (FlowNode first : diagram.after(fork)) {
            FlowNode node = first;
            Set<FlowNode> passed = new HashSet<>();
            while (node instanceof Gateway && diagram.after(node).size() == 1 && passed.add(node)) {
                node = diagram.after(node).get(0);
            }
            if (node instanceof ServiceTask task) {
                Diagram.bean(task).ifPresent(bean -> begun.addAll(settledBy(bean)));
            }
        }
        return path.with(begun);
    }

    /** Returns the path after a user task, one for each choice. */
    List<Path> answers(Diagram diagram, UserTask task, Path path, Values values) {
        DrawnQuestion question = questions.computeIfAbsent(task, DrawnQuestion::of);
        Path submitted = values.pathInside(task, path).forgetting(contents.submittedBy(task.getCamundaFormRef()));
        if (question.choices().isEmpty()) {
            return List.of(values.pathAfter(task, path, submitted));
        }
        List<Path> answers = new ArrayList<>();
        for (String choice : question.choices()) {
            Path answered = values.pathAfter(task, path, submitted.knowing(Map.of("decision", choice)))
                    .failing(Set.of())
                    .answered(new GivenAnswer(diagram.id(), task.getId(), choice, List.of()));
            answers.add(afterDecision(question, choice, path, answered));
        }
        return answers;
    }

    private Path afterDecision(DrawnQuestion question, String choice, Path before, Path after) {
        if (question.isApproval()) {
            // a rejection does not undo an earlier approval, or the work done under it
            return choice.equals(DrawnQuestion.APPROVE) && (before.has(PREFLIGHT_DONE) || before.has(NO_PLAN))
                    ? after.with(Set.of(Path.APPROVED))
                    : after;
        }
        if (question.isConfirmation()) {
            Path answered = after.asking(null);
            return choice.equals(DrawnQuestion.CONFIRM) && before.asked() != null
                    ? answered.agreed().with(Set.of(StepOrder.FORCE + before.asked()))
                    : answered;
        }
        if (question.forceful().contains(choice)) {
            return after.without(Set.of(StepOrder.FORCE + choice)).asking(choice);
        }
        return SKIPS_NOTHING.contains(choice) ? after : after.with(skippedWork(before));
    }

    /** Returns the failed or unfinished work, which counts as done once a person skips it. */
    private Set<String> skippedWork(Path before) {
        Set<String> skipped = new HashSet<>(before.failed());
        before.undone().stream()
                .filter(fact -> fact.startsWith(Path.NOT_SEEN))
                .map(fact -> fact.substring(Path.NOT_SEEN.length()))
                .forEach(skipped::add);
        skipped.retainAll(needed);
        before.failed().forEach(bean -> skipped.addAll(settledBy(bean)));
        return skipped;
    }

    /** Returns the steps in an activity and its called phases that other steps need before or after them. */
    Set<String> orderedStepsIn(Diagram diagram, FlowNode activity) {
        return orderedStepsByActivity.computeIfAbsent(
                activity,
                any -> contents.tasksWithin(diagram, activity)
                        .flatMap(task -> Diagram.bean(task).stream())
                        .filter(bean -> needed.contains(bean) || settledBy.containsKey(bean))
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** Whether an activity contains a step that must handle groups of nodes one after the other. */
    boolean isInOrder(Diagram diagram, FlowNode activity) {
        return contents.stepsWithin(diagram, activity)
                .anyMatch(step -> step.order().inOrder().isPresent());
    }
}
