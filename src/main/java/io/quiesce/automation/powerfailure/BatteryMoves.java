package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.BatteryMove.Kind;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.automation.powerfailure.Situation.Topic;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.series.SeriesControl;
import io.quiesce.steps.machines.LeftOutHosts;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Executes a {@link BatteryMove} in one transaction, unless a report or another engine has changed the power failure
 * since it was read.
 */
@Component
record BatteryMoves(
        PowerFailureRows failures,
        PowerFailureRuns runs,
        ShutdownRuns shutdowns,
        Preemption preemption,
        ApprovalInAdvance rule,
        DelegatedDecisions delegatedDecisions,
        LeftOutHosts leftOut,
        ChildRuns children,
        SeriesControl series,
        PowerAlarms alarms,
        TransactionTemplate transaction) {

    private static final Logger log = LoggerFactory.getLogger(BatteryMoves.class);

    /**
     * Returns the move that was actually made; empty if the facts are outdated. A move that fails becomes an alarm or a
     * refusal, so that people take over.
     */
    Optional<BatteryMove> make(BatteryMove move, Situation facts) {
        try {
            return transaction.execute(
                    status -> failures.claim(facts.failure(), move.kind().settles())
                            ? Optional.of(apply(move, facts))
                            : Optional.empty());
        } catch (RuntimeException e) {
            if (TransientErrors.isTransient(e) || e instanceof DuplicateKeyException) {
                return Optional.empty();
            }
            String why = RequestRefused.findInCauses(e)
                    .map(RequestRefused::getMessage)
                    .orElse(e.toString());
            log.warn(
                    "the move {} for the power failure of '{}' failed: {}",
                    move.kind(),
                    facts.failure().cluster(),
                    why);
            if (move.kind() != Kind.TELL_PEOPLE
                    && move.question().isPresent()
                    && !task(move).isTold()) {
                var asked =
                        new Question(task(move), move.question().get().cluster(), why, Optional.empty(), Topic.OTHER);
                return make(Kind.TELL_PEOPLE.forRun(move.run(), asked), facts);
            }
            Kind instead = move.kind() == Kind.START ? Kind.DONE : Kind.WAIT;
            BatteryMove refusal = instead.forRun(move.run()).withResponse(facts, ReportState.refused, why);
            return instead.settles() ? make(refusal, facts) : Optional.of(refusal);
        }
    }

    private BatteryMove apply(BatteryMove move, Situation facts) {
        PowerFailure failure = facts.failure();
        String run = move.run();
        switch (move.kind()) {
            case WAIT, DONE -> {}
            case DOUBT -> {
                failures.markInDoubt(failure);
                alarms.failureIsInDoubt(run, failure, facts.ended().isPresent());
            }
            case NEW_FAILURE -> failures.renew(failure.cluster());
            case END_RUN -> preemption.begin(run, failure);
            case START -> {
                String started = start(failure, 0);
                alarms.shutdownBegins(started, failure.cluster());
                return Kind.START
                        .forRun(started)
                        .withResponse(facts, ReportState.started, "The shutdown has begun.", true);
            }
            case JOIN -> runs.link(run, failure, false, 0);
            case JOIN_WITH_ALARM -> {
                runs.link(run, failure, false, 0);
                runs.clearNotified(run);
                alarms.shutdownIsOnItsWay(run, failure);
            }
            case APPROVE ->
                rule.covering(task(move).run())
                        .ifPresent(
                                grant -> delegatedDecisions.approve(task(move).id(), grant));
            case REJECT -> answer(move, failure, "reject", whyOver(failure));
            case PLAN_AFRESH -> {
                return planAfresh(move, facts);
            }
            case LEAVE_OUT -> leftOut.goOnWithout(run, move.hosts());
            case RETRY ->
                answer(
                        move,
                        failure,
                        Decision.RETRY,
                        move.question().orElseThrow().topic() == Topic.POWER_IS_BACK
                                ? "The power has failed again."
                                : "Power failure: the run continues without an unreachable host.");
            case REPEAT_TURN -> leftOut.repeatTurns(run, move.hosts());
            case TELL_PEOPLE -> {
                runs.markNotified(run, task(move));
                alarms.shutdownAsks(move.question().orElseThrow(), failure);
            }
        }
        return move;
    }

    private BatteryMove planAfresh(BatteryMove move, Situation facts) {
        Question plan = move.question().orElseThrow();
        answer(move, facts.failure(), "reject", "The power is still out. Quiesce makes a new plan in a new run.");
        Optional<ChildRun> child = children.find(plan.task().run());
        child.ifPresent(series::repeat);
        String run = child.isPresent()
                ? move.run()
                : start(facts.failure(), facts.running().orElseThrow().replaced() + 1);
        String text = "The plan for %s is being made again. %s".formatted(plan.cluster(), plan.cause());
        return Kind.PLAN_AFRESH.forRun(run).withResponse(facts, ReportState.refused, text.strip());
    }

    private String start(PowerFailure failure, int replaced) {
        String run = shutdowns.start(failure.cluster(), failure.reportedBy(), failure.failedAt());
        runs.link(run, failure, true, replaced);
        return run;
    }

    private void answer(BatteryMove move, PowerFailure failure, String choice, String comment) {
        delegatedDecisions.answer(task(move).id(), choice, failure.reportedBy(), comment);
    }

    private static String whyOver(PowerFailure failure) {
        String back = "Power restored, reported by %s.".formatted(failure.reportedBy());
        return failure.backAt() == null ? "No power failure has been reported for six hours." : back;
    }

    private static OpenTask task(BatteryMove move) {
        return move.question().orElseThrow().task();
    }
}
