package io.quiesce.runbooks.rules;

import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rules for deployments. Each has a paragraph in {@code docs/rules.md} under its id. */
@SuppressWarnings("ImmutableEnumChecker")
public enum Rule {
    /** Checked before all other rules, by {@code SizeCheck}, {@link LimitRules} and {@link WorkBudget}. */
    LIMIT_EXCEEDED(contents -> Stream.empty()),
    UNREADABLE_FILE(contents -> contents.read().breaches().stream()),
    TENANT_GIVEN(Contents::tenant),
    NO_RUNBOOK(CallRules::noRunbook),
    STARTABLE_PHASE(ProcessRules::startablePhase),
    UNKNOWN_RUNBOOK(ProcessRules::unknownRunbook),
    UNCALLED_PHASE(CallRules::uncalledPhase),
    MISSING_PROCESS(CallRules::missingProcess),
    CALL_BINDING(CallRules::callBinding),
    HISTORY_TIME_TO_LIVE(ProcessRules::historyTimeToLive),
    TEXT_TOO_LONG(Lengths::textTooLong),
    UNKNOWN_STEP(StepRules::unknownStep),
    FOREIGN_CODE(MarkupRules::foreignCode),
    ASYNC_BEFORE(StepRules::asyncBefore),
    UNKNOWN_PARAMETER(contents -> contents.stepTasks().flatMap(ParameterRules::unknownParameter)),
    MISSING_PARAMETER(VariableRules::missingParameter),
    REFUSED_VALUE(ParameterRules::refusedValue),
    UNKNOWN_NODES(ParameterRules::unknownNodes),
    BROKEN_EXPRESSION(ExpressionRules::brokenExpression),
    BROKEN_TIMER(Timers::brokenTimer),
    UNDEFINED_VARIABLE(VariableRules::undefinedVariable),
    UNKNOWN_OUTCOME(Outcomes::unknownOutcome),
    ABANDONMENT_IGNORED(Abandonment::ignored),
    UNCAUGHT_ERROR(ErrorRules::uncaughtError),
    UNKNOWN_ERROR(ErrorRules::unknownError),
    ENDLESS_WAIT(contents -> contents.all().flatMap(WaitRules::endlessWait)),
    LEASE_NOT_FIRST(contents -> contents.all().filter(ProcessRules::isRunbook).flatMap(LeaseFirst::leaseNotFirst)),
    SECOND_ABORT_HANDLER(
            contents -> contents.all().filter(ProcessRules::isRunbook).flatMap(AbortRules::secondHandler)),
    PLAN_NOT_APPROVED(Rule::byPaths),
    FORCE_NOT_CONFIRMED(Rule::byPaths),
    STEP_TOO_EARLY(Rule::byPaths),
    STEP_WITHOUT_ITS_END(Rule::byPaths),
    DONE_UNSEEN(Rule::byPaths),
    ANSWERS_NOT_TOLD_APART(Rule::byPaths),
    TOO_MANY_PATHS(Rule::byPaths),
    BROKEN_EXCEPTION(contents -> contents.all().flatMap(ReviewedException::broken)),
    DECISION_NOT_LOCAL(ProcessRules::decisionNotLocal),
    QUESTION_MISFIT(ProcessRules::questionMisfit),
    MISSING_FORM(FormRules::missingForm),
    START_FORM_MISFIT(FormRules::startFormMisfit),
    FORM_REFERENCE(FormRules::formReference),
    CHOICES_NOT_OFFERED(FormRules::choicesNotOffered),
    FIELD_NOT_SHOWN(contents -> contents.forms().stream().flatMap(FormRules::fieldNotShown)),
    TEXT_WITHOUT_LIMIT(contents -> contents.forms().stream().flatMap(FormRules::textWithoutLimit)),

    /** Checked by {@code EngineFaults}, because it needs a running engine. */
    REFUSED_BY_ENGINE(contents -> Stream.empty());

    /** {@link Safety} follows every path once, for all of these rules. */
    private static Stream<Breach> byPaths(Contents contents) {
        return Stream.empty();
    }

    private final Function<Contents, Stream<Breach>> check;

    Rule(Function<Contents, Stream<Breach>> check) {
        this.check = check;
    }

    /** Its name in kebab case. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Stream<Breach> breaches(Contents contents) {
        return check.apply(contents);
    }
}
