package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Stack;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.run.step.StepOrder;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.EditedFiles;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.StepTask;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;

/**
 * Checks that each step comes after its prerequisites, and is followed by its required follow-up steps. This must hold
 * on every path through the runbook and its phases.
 */
final class SafetyRules {

    /** Rules that other classes check, and whose violation sends a run along unintended paths. */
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
    private final PathEffects effects;
    private final AnswerDestinations answers;
    private final Walk walk;

    /** Each violation, with the calls that first led to it. */
    private final Map<Violation, List<Located<CallActivity>>> violations = new LinkedHashMap<>();

    private final Set<List<Object>> unmetNeeds = new HashSet<>();
    private final Set<OrderedVisit> orderedVisits = new LinkedHashSet<>();

    /** The confirmation tasks that a run can reach although nobody has requested force. */
    private final Map<UserTask, Diagram> unrequested = new LinkedHashMap<>();

    /** The checks of the runbook that is being followed. */
    private List<StepTask> checks = List.of();

    /** A step, reached with one value of its {@code inOrder} input. The path has the earlier values. */
    private record OrderedVisit(
            Diagram diagram, ServiceTask task, OrderedChoice choice, Path path, List<Located<CallActivity>> calls) {}

    private SafetyRules(Contents contents, List<Violation> broken) {
        this.contents = contents;
        this.effects = new PathEffects(contents);
        this.answers = new AnswerDestinations(contents);
        this.walk = new Walk(contents, effects, this::checkElement, broken);
    }

    /**
     * If the walk reaches its limit, returns only that violation: what an unfinished walk has found may be wrong.
     *
     * @param others the violations of other rules, whose consequences are not reported again
     * @param counts false for a violation that an exception allows
     */
    static List<Violation> findViolations(Contents contents, List<Violation> others, Predicate<Violation> counts) {
        List<Violation> broken = others.stream()
                .filter(violation -> MISLEADING.contains(violation.rule()))
                .toList();
        return new SafetyRules(contents, broken).check(counts);
    }

    private List<Violation> check(Predicate<Violation> counts) {
        for (Diagram runbook : contents.all().filter(ProcessRules::isRunbook).toList()) {
            try {
                follow(runbook);
            } catch (WorkBudget.BudgetExhaustedException exhausted) {
                return List.of(SafetySentences.tooManyPaths(runbook));
            }
        }
        checkOrder();
        checkConfirmations();
        walk.standstills().forEach((gateway, diagram) -> report(SafetySentences.standstill(diagram, gateway)));
        answers.violations().forEach(this::report);
        EditedFiles edited = new EditedFiles(contents);
        return violations.entrySet().stream()
                .filter(found -> counts.test(found.getKey()))
                .flatMap(found -> edited.blamePath(found.getKey(), found.getValue()).stream())
                .toList();
    }

    private void report(Violation violation) {
        violations.putIfAbsent(violation, walk.calls());
    }

    private void follow(Diagram runbook) {
        List<StepTask> steps = contents.reachedFrom(runbook).stream()
                .flatMap(diagram -> contents.stepsOf(diagram).stream())
                .toList();
        boolean makesPlan = steps.stream().map(StepTask::step).anyMatch(PathEffects::isPreflight);
        boolean hasApproval = contents.reachedFrom(runbook).stream()
                .flatMap(diagram -> diagram.all(UserTask.class))
                .anyMatch(task -> DrawnQuestion.of(task).isApproval());
        checks = steps.stream().filter(use -> Contents.isCheck(use.task())).toList();
        Path start = effects.start(makesPlan, hasApproval);
        boolean onlyReports = Stack.onlyReports(runbook.id()) && steps.stream().noneMatch(this::mayChange);
        Walk.Stops stops = walk.from(runbook, onlyReports ? start.with(Set.of(Gates.ONLY_REPORTS)) : start);
        stops.uncaught().stream()
                .flatMap(this::failedGates)
                .forEach(gate -> report(SafetySentences.gateUncaught(gate)));
        List<Path> ends = stops.ended();
        for (StepTask use : steps) {
            Collection<String> followUps = use.step().order().followedBy();
            if (!followUps.isEmpty()
                    && lacks(ends, PathEffects.settledFact(use.step().bean()))) {
                report(SafetySentences.followUpMissing(use.diagram(), use.task(), runbook, stepNames(followUps)));
            }
        }
        if (lacks(ends, PathEffects.NOTHING_IN_FLIGHT)) {
            report(SafetySentences.abortWithoutCleanUp(runbook));
        }
    }

    private Stream<StepTask> failedGates(Path path) {
        contents.budget().spend(checks.size());
        return checks.stream().filter(check -> Gates.hasFailed(check.diagram(), check.task(), path));
    }

    private static boolean lacks(List<Path> ends, String fact) {
        return ends.stream().anyMatch(end -> !end.has(fact));
    }

    private void checkElement(Diagram diagram, FlowNode node, Path path) {
        answers.ledTo(diagram, node, path);
        boolean isDoneAtOnce = Diagram.loops(node).anyMatch(loop -> !loop.isSequential());
        if (isDoneAtOnce && effects.isInOrder(diagram, node)) {
            report(SafetySentences.allAtOnce(diagram, node));
        }
        if (node instanceof ServiceTask task) {
            contents.step(task).ifPresent(step -> checkStep(diagram, task, step, path));
        } else if (node instanceof UserTask task) {
            checkQuestion(diagram, task, path);
        } else if (node instanceof EndEvent end) {
            checkEnd(diagram, end, path);
        }
    }

    private void checkStep(Diagram diagram, ServiceTask task, StepDescription step, Path path) {
        StepOrder order = step.order();
        boolean mayRun = isChangeOfEditor(task, step, path)
                ? path.has(Path.APPROVED) || path.has(PathEffects.NO_APPROVAL)
                : !order.plan() || (path.has(Path.APPROVED) && path.has(PathEffects.PREFLIGHT_DONE));
        if (!mayRun) {
            report(SafetySentences.notApproved(diagram, task));
        }
        if (order.force().isPresent()
                && !path.has(StepOrder.FORCE + order.force().get())) {
            report(SafetySentences.notConfirmed(diagram, task, order.force().get()));
        }
        if (isChange(task, step, path)) {
            failedGates(path).forEach(gate -> report(SafetySentences.gatePassedAlone(gate)));
        }
        order.needs().stream()
                .filter(need -> need.stream().noneMatch(path::has) && unmetNeeds.add(List.of(task, need)))
                .forEach(need -> report(
                        new UnmetNeed(contents, new Located<>(diagram, task), walk.calls()).violation(need, path)));
        effects.choice(task, path, walk.values())
                .ifPresent(choice -> orderedVisits.add(new OrderedVisit(diagram, task, choice, path, walk.calls())));
    }

    /** Whether the task changes something for any call of its process. */
    private boolean mayChange(StepTask use) {
        boolean onlyReads =
                contents.callsOf(use.diagram()).stream().allMatch(call -> Values.isReadOnly(call.element()));
        return isChange(use.task(), use.step(), Path.START.inReadOnlyCall(onlyReads));
    }

    private static boolean isChange(ServiceTask task, StepDescription step, Path path) {
        return step.input("acts").isPresent()
                ? isChangeOfEditor(task, step, path)
                : step.destructive() && !step.bean().equals(PathEffects.CLEAN_UP);
    }

    /**
     * Whether the task may run an editor's command that changes a host. If the input {@code acts} is an expression, it
     * counts as yes.
     */
    private static boolean isChangeOfEditor(ServiceTask task, StepDescription step, Path path) {
        Optional<StepInput> input = step.input("acts");
        if (input.isEmpty()) {
            return step.sendsCommand() && step.destructive();
        }
        if (input.get().ofCall()) {
            return !path.has(Path.READ_ONLY_CALL);
        }
        CamundaInputParameter changeInput = Diagram.inputs(task).get("acts");
        return changeInput != null
                && !Set.of("", "no").contains(changeInput.getTextContent().strip());
    }

    private void checkQuestion(Diagram diagram, UserTask task, Path path) {
        if (DrawnQuestion.of(task).isConfirmation() && path.asked() == null && !path.passedUnpredictableElement()) {
            unrequested.put(task, diagram);
        }
        if (DrawnQuestion.of(task).isApproval()
                && !path.has(PathEffects.PREFLIGHT_DONE)
                && !path.has(PathEffects.NO_PLAN)) {
            report(SafetySentences.approvalBeforePreflight(diagram, task));
        }
    }

    /** A phase must not end with the outcome "done" when its own probe last found the work unfinished. */
    private void checkEnd(Diagram diagram, EndEvent end, Path path) {
        if (path.passedUnpredictableElement()
                || diagram.isStartable()
                || !Outcomes.value(end).equals(Optional.of("done"))) {
            return;
        }
        contents.stepsOf(diagram).stream()
                .map(StepTask::step)
                .filter(step -> step.order().doneWhen().isPresent())
                // STEP_WITHOUT_ITS_END covers the steps that need a follow-up
                .filter(step -> step.order().followedBy().isEmpty())
                .filter(step -> path.undone().contains(Path.NOT_SEEN + step.bean()))
                .forEach(step -> report(SafetySentences.doneUnseen(diagram, end, step)));
    }

    /** Reports confirmations without a request for force, unless the file already breaks FORCE_NOT_CONFIRMED. */
    private void checkConfirmations() {
        Set<String> refused = violations.keySet().stream()
                .filter(violation -> violation.rule() == Rule.FORCE_NOT_CONFIRMED)
                .map(Violation::file)
                .collect(Collectors.toSet());
        unrequested.forEach((task, diagram) -> {
            if (!refused.contains(diagram.file())) {
                report(SafetySentences.nothingToConfirm(diagram, task));
            }
        });
    }

    /** Reports choices that run out of order. Ignores an earlier choice that no path uses. */
    private void checkOrder() {
        Set<String> taken =
                orderedVisits.stream().map(visit -> visit.choice().fact()).collect(Collectors.toSet());
        orderedVisits.forEach(visit -> visit.choice().earlier().stream()
                .filter(earlier ->
                        taken.contains(earlier.fact()) && !visit.path().has(earlier.fact()))
                .forEach(earlier -> violations.putIfAbsent(
                        SafetySentences.outOfOrder(visit.diagram(), visit.task(), visit.choice(), earlier),
                        visit.calls())));
    }

    private String stepNames(Collection<String> beans) {
        List<String> names = new ArrayList<>();
        for (String bean : new TreeSet<>(beans)) {
            Optional<StepDescription> step = contents.steps().find(bean);
            names.add(step.map(StepDescription::name).orElse(bean));
        }
        return String.join("' or '", names);
    }
}
