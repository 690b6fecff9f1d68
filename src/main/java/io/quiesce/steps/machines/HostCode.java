package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingTemplate;
import java.util.List;

/** The findings of the host check that every stack shares. */
public enum HostCode implements FindingCode {
    NO_ANSWER("The node does not answer: {reason}.", "reason"),
    SHUT_DOWN("Off since the shutdown."),
    NO_LOGIN("Quiesce cannot log in: {reason}.", "reason"),
    THROTTLED(
            "Quiesce cannot connect for now: {reason}. Try again in a few minutes, and add the address of Quiesce or of its jump host to PerSourcePenaltyExemptList.",
            "reason"),
    NO_SUDO(
            "The login works, but sudo does not: {reason}. Install sudo, and let this user run it without a password.",
            "reason"),
    NOT_TRUSTED("Quiesce does not trust the host: {reason}.", "reason"),
    NO_REBOOT_COMMAND(
            "The run was started with {variable}, but the inventory has no reboot.{key} for this node.",
            "key",
            "variable"),
    MAY_NOT_SHUT_DOWN(
            "It cannot be shut down, since commands do not run as root there. Set sudo: true in the inventory."),
    CLOCK_SKEW("The clock is off by at least {seconds} s.", "seconds"),
    PROGRAMS_SEEM_MISSING("Programs that the runbook calls seem to be missing: {programs}.", "programs"),
    SYNTAX_ERROR("The script {script} has a syntax error: {message}", "script", "message"),
    INTERPRETER_MISSING(
            "The interpreter {interpreter} is missing. Install it, for these scripts: {scripts}.",
            "interpreter",
            "scripts"),
    SECRET_USED("The secret {name} is given to: {steps}.", "name", "steps"),
    SECRET_FROM_MEMORY(
            "The secret {name} is given to: {steps}. Its store does not answer: {reason}. The value that was fetched"
                    + " last is used, until Quiesce restarts.",
            "name",
            "steps",
            "reason"),
    SECRET_UNAVAILABLE(
            "The secret {name} is unavailable: {reason}. It is needed by: {steps}.", "name", "steps", "reason"),
    TOOLS_MISSING("Required programs are missing: {programs}. Install them.", "programs"),
    UNSUITABLE_PS("Its ps cannot list processes with their sessions and environment, which is typical of BusyBox."
            + " Install procps, or put it first in PATH."),
    STATE_NOT_WRITABLE(
            "Cannot write to .quiesce in the home directory of the login, where commands keep their state: {errors:;"
                    + " }. Free some space there, or mount it writable.",
            "errors");

    private final FindingTemplate template;

    HostCode(String sentence, String... names) {
        template = new FindingTemplate(sentence, List.of(names));
    }

    @Override
    public String prefix() {
        return "host";
    }

    @Override
    public FindingTemplate template() {
        return template;
    }

    /** Returns the code for a failed probe. A refused login or an untrusted host key is not reported as silence. */
    static HostCode of(Reading.NotRead<?> unread) {
        if (!(unread.result() instanceof NotStarted notStarted)) {
            return NO_ANSWER;
        }
        return switch (notStarted.reason()) {
            case LOGIN_REFUSED, NO_ALGORITHM -> NO_LOGIN;
            case THROTTLED -> THROTTLED;
            case SUDO_REFUSED -> NO_SUDO;
            case HOST_KEY_UNKNOWN, HOST_KEY_CHANGED -> NOT_TRUSTED;
            default -> NO_ANSWER;
        };
    }
}
