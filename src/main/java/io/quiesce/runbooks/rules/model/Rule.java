package io.quiesce.runbooks.rules.model;

import java.util.Locale;

/** The rules for deployments. Each has a paragraph in {@code docs/reference/rules.md} under its id. */
public enum Rule {
    LIMIT_EXCEEDED,
    UNREADABLE_FILE,
    TENANT_GIVEN,
    NO_RUNBOOK,
    STARTABLE_PHASE,
    UNKNOWN_RUNBOOK,
    UNCALLED_PHASE,
    MISSING_PROCESS,
    UNUSABLE_SCRIPT,
    CALL_BINDING,
    HISTORY_TIME_TO_LIVE,
    TEXT_TOO_LONG,
    UNKNOWN_STEP,
    FOREIGN_CODE,
    ASYNC_BEFORE,
    UNKNOWN_PARAMETER,
    MISSING_PARAMETER,
    REFUSED_VALUE,
    UNKNOWN_NODES,
    BROKEN_EXPRESSION,
    BROKEN_TIMER,
    UNDEFINED_VARIABLE,
    UNKNOWN_OUTCOME,
    ABANDONMENT_IGNORED,
    UNCAUGHT_ERROR,
    UNKNOWN_ERROR,
    ENDLESS_WAIT,
    LEASE_NOT_FIRST,
    SECOND_ABORT_HANDLER,
    LOOP_OVER_HOSTS,
    PLAN_NOT_APPROVED,
    FORCE_NOT_CONFIRMED,
    STEP_TOO_EARLY,
    STEP_WITHOUT_ITS_END,
    DONE_UNSEEN,
    ANSWERS_NOT_TOLD_APART,
    TOO_MANY_PATHS,
    BROKEN_EXCEPTION,
    DECISION_NOT_LOCAL,
    QUESTION_MISFIT,
    MISSING_FORM,
    START_FORM_MISFIT,
    FORM_REFERENCE,
    CHOICES_NOT_OFFERED,
    FIELD_NOT_SHOWN,
    TEXT_WITHOUT_LIMIT,
    REFUSED_BY_ENGINE;

    /** Its name in kebab case. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
