package io.quiesce.runbooks.rules;

import io.quiesce.inventory.Inventory;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.EditedFiles;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Checks a deployment against every {@link Rule}, using the catalogue of available steps. Stateless. */
@Component
public final class RunbookRules implements DeploymentRules {

    private static final Set<Rule> OF_EXPRESSIONS = Set.of(Rule.UNDEFINED_VARIABLE, Rule.BROKEN_EXPRESSION);

    private static final List<Rule> OF_SERVER = List.of(
            Rule.UNREADABLE_FILE, Rule.TENANT_GIVEN, Rule.UNKNOWN_RUNBOOK, Rule.UNKNOWN_NODES, Rule.START_FORM_MISFIT);

    private final StepCatalogue steps;
    private final Inventory inventory;
    private final Originals originals;

    public RunbookRules(StepCatalogue steps, Inventory inventory, Originals originals) {
        this.steps = steps;
        this.inventory = inventory;
        this.originals = originals;
    }

    @Override
    public List<Violation> violations(Submission submission) {
        try {
            Contents contents = Contents.of(submission, steps, inventory, originals, WorkBudget.forDeployment());
            return LimitRules.expansion(contents).map(List::of).orElseGet(() -> violations(contents));
        } catch (WorkBudget.BudgetExhaustedException exhausted) {
            return List.of(LimitRules.tooMuchWork());
        }
    }

    @Override
    public List<Violation> violationsOnThisServer(Submission submission) {
        Contents contents = Contents.of(submission, steps, inventory, originals, WorkBudget.unlimited());
        boolean isClean = OF_SERVER.stream()
                .flatMap(rule -> check(rule, contents))
                .findAny()
                .isEmpty();
        // the full check applies the diagram's reviewed exceptions
        return isClean ? List.of() : violations(submission);
    }

    private static List<Violation> violations(Contents contents) {
        List<RuleExemption> exceptions =
                RuleExemption.findAll(contents.diagrams().values());
        Predicate<Violation> counts =
                violation -> exceptions.stream().noneMatch(exception -> exception.allows(violation));
        List<Violation> violations = Stream.of(Rule.values())
                .flatMap(rule -> check(rule, contents))
                .filter(counts)
                .toList();
        return Stream.concat(
                        withoutConsequences(violations).map(new EditedFiles(contents)::blameCaller),
                        SafetyRules.findViolations(contents, violations, counts).stream())
                .distinct()
                .sorted(Comparator.comparing(Violation::file))
                .toList();
    }

    private static Stream<Violation> check(Rule rule, Contents contents) {
        return switch (rule) {
            case UNREADABLE_FILE -> contents.read().violations().stream();
            case TENANT_GIVEN -> Contents.tenant(contents);
            case NO_RUNBOOK -> CallRules.noRunbook(contents);
            case STARTABLE_PHASE -> ProcessRules.startablePhase(contents);
            case UNKNOWN_RUNBOOK -> ProcessRules.unknownRunbook(contents);
            case UNCALLED_PHASE -> CallRules.uncalledPhase(contents);
            case MISSING_PROCESS -> CallRules.missingProcess(contents);
            case UNUSABLE_SCRIPT -> ScriptRules.unusableScript(contents);
            case SCRIPT_TIMEOUT -> ScriptRules.scriptTimeout(contents);
            case CALL_BINDING -> CallRules.callBinding(contents);
            case HISTORY_TIME_TO_LIVE -> ProcessRules.historyTimeToLive(contents);
            case TEXT_TOO_LONG -> Lengths.textTooLong(contents);
            case UNREACHABLE_ELEMENT -> contents.all().flatMap(FlowRules::unreachableElement);
            case DEAD_END -> contents.all().flatMap(FlowRules::deadEnd);
            case EMPTY_TASK -> contents.all().flatMap(FlowRules::emptyTask);
            case UNKNOWN_STEP -> StepRules.unknownStep(contents);
            case FOREIGN_CODE -> MarkupRules.foreignCode(contents);
            case ASYNC_BEFORE -> StepRules.asyncBefore(contents);
            case UNKNOWN_PARAMETER -> contents.stepTasks().flatMap(ParameterRules::unknownParameter);
            case MISSING_PARAMETER ->
                Stream.concat(VariableRules.missingParameter(contents), ParameterRules.emptyMapping(contents));
            case REFUSED_VALUE ->
                Stream.concat(ParameterRules.refusedValue(contents), ProcessRules.unknownPurpose(contents));
            case UNKNOWN_NODES -> ParameterRules.unknownNodes(contents);
            case BROKEN_EXPRESSION -> ExpressionRules.brokenExpression(contents);
            case BROKEN_TIMER -> Timers.brokenTimer(contents);
            case UNDEFINED_VARIABLE -> VariableRules.undefinedVariable(contents);
            case UNKNOWN_OUTCOME -> Outcomes.unknownOutcome(contents);
            case ABANDONMENT_IGNORED -> Abandonment.ignored(contents);
            case UNCAUGHT_ERROR -> ErrorRules.uncaughtError(contents);
            case UNKNOWN_ERROR -> ErrorRules.unknownError(contents);
            case ENDLESS_WAIT -> WaitRules.endlessWait(contents);
            case ENDLESS_LOOP -> WaitRules.endlessLoop(contents);
            case LEASE_NOT_FIRST ->
                contents.all().filter(ProcessRules::isRunbook).flatMap(LockFirstRule::lockNotFirst);
            case SECOND_ABORT_HANDLER ->
                contents.all().filter(ProcessRules::isRunbook).flatMap(AbortRules::secondHandler);
            case LOOP_OVER_HOSTS -> LoopRules.loopOverHosts(contents);
            case BROKEN_EXCEPTION -> contents.all().flatMap(RuleExemption::broken);
            case DECISION_NOT_LOCAL -> ProcessRules.decisionNotLocal(contents);
            case QUESTION_MISFIT -> ProcessRules.questionMisfit(contents);
            case OUTDATED_FORM -> OutdatedForms.violations(contents);
            case MISSING_FORM -> FormRules.missingForm(contents);
            case START_FORM_MISFIT -> FormRules.startFormMisfit(contents);
            case FORM_REFERENCE -> FormRules.formReference(contents);
            case CHOICES_NOT_OFFERED -> FormRules.choicesNotOffered(contents);
            case FIELD_NOT_SHOWN -> contents.forms().stream().flatMap(FormRules::fieldNotShown);
            case TEXT_WITHOUT_LIMIT -> contents.forms().stream().flatMap(FormRules::textWithoutLimit);
            // SafetyRules follows every path once, for all of these
            case PLAN_NOT_APPROVED,
                    FORCE_NOT_CONFIRMED,
                    STEP_TOO_EARLY,
                    STEP_WITHOUT_ITS_END,
                    DONE_UNSEEN,
                    ANSWERS_NOT_TOLD_APART,
                    TOO_MANY_PATHS -> Stream.empty();
            // SizeCheck, LimitRules and WorkBudget come before all other rules
            case LIMIT_EXCEEDED -> Stream.empty();
            // EngineFaults needs the engine's parser
            case REFUSED_BY_ENGINE -> Stream.empty();
            // DroppedEdits needs the current version
            case EDITED_FILE_MISSING -> Stream.empty();
        };
    }

    /**
     * Drops expression errors at elements whose value is already refused. There, the shell's <code>${name}</code> would
     * be mistaken for an expression of the engine.
     */
    private static Stream<Violation> withoutConsequences(List<Violation> violations) {
        Set<List<String>> refused = violations.stream()
                .filter(violation -> violation.rule() == Rule.REFUSED_VALUE)
                .map(Violation::place)
                .collect(Collectors.toSet());
        return violations.stream()
                .filter(violation ->
                        !OF_EXPRESSIONS.contains(violation.rule()) || !refused.contains(violation.place()));
    }
}
