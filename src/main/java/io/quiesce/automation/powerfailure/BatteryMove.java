package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The next action during a power failure, as {@link BatteryPolicy} has decided it.
 *
 * @param run the run that it concerns; empty if there is none
 * @param answer the response to the power report; empty if a later move supplies it
 */
record BatteryMove(
        Kind kind, String run, Optional<Question> question, List<Target> hosts, Optional<PowerReportOutcome> answer) {

    enum Kind {
        WAIT,
        /** Does nothing more until the next report. */
        DONE,
        /** The power may be back. Like {@link #DONE}, but also stops approving plans and leaving hosts out. */
        DOUBT,
        /** Counts the last report as the first of a new failure. */
        NEW_FAILURE,
        END_RUN,
        START,
        JOIN,
        JOIN_WITH_ALARM,
        APPROVE,
        REJECT,
        PLAN_AFRESH,
        LEAVE_OUT,
        RETRY,
        /** In a site's shutdown, repeats the shutdown of a cluster for a host that was left out. */
        REPEAT_TURN,
        TELL_PEOPLE;

        boolean settles() {
            return this == DONE || this == DOUBT;
        }

        BatteryMove forRun(String run) {
            return forRun(run, List.of());
        }

        BatteryMove forRun(String run, List<Target> hosts) {
            return new BatteryMove(this, run, Optional.empty(), hosts, Optional.empty());
        }

        BatteryMove forRun(String run, Question question) {
            return new BatteryMove(this, run, Optional.of(question), List.of(), Optional.empty());
        }
    }

    BatteryMove withResponse(Situation now, ReportState state, String text) {
        return withResponse(now, state, text, state == ReportState.refused);
    }

    BatteryMove withResponse(Situation now, ReportState state, String text, boolean repeat) {
        var outcome = new PowerReportOutcome(now.failure().cluster(), state, run, Finding.abridged(text), repeat);
        return new BatteryMove(kind, run, question, hosts, Optional.of(outcome));
    }
}
