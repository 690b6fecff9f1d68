package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.Debt;
import io.quiesce.core.facts.DebtKind;
import io.quiesce.record.transcript.Debts;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.record.transcript.decisions.Question;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.RunOver;
import io.quiesce.steps.applications.HaltApplications;
import io.quiesce.steps.applications.StartApplications;
import io.quiesce.steps.drawn.ActByCommand;
import io.quiesce.steps.drawn.RunCommand;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunValues;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.switching.ShutDownHosts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Records what a finished run has left outstanding. That determines how its end is labelled. */
@Component
final class KeepDebts implements RunOver {

    /**
     * Skipping one of these shared steps leaves work outstanding. {@link StackSupport} reports on a stack's own steps.
     */
    private static final Set<String> STEPS_OF_NO_STACK = Set.of(
            Step.beanOf(RunCommand.class),
            Step.beanOf(ActByCommand.class),
            SharedSteps.SAMPLE_COMMAND,
            SharedSteps.RUN_CHECK,
            SharedSteps.CHECK_BY_COMMAND,
            Step.beanOf(HaltApplications.class),
            Step.beanOf(StartApplications.class));

    private final List<StackSupport> stacks;
    private final Decisions decisions;
    private final RunValues records;
    private final Debts debts;
    private final ChildRuns children;
    private final Leases leases;
    private final Participants participants;

    KeepDebts(
            List<StackSupport> stacks,
            Decisions decisions,
            RunValues records,
            Debts debts,
            ChildRuns children,
            Leases leases,
            Participants participants) {
        this.stacks = stacks;
        this.decisions = decisions;
        this.records = records;
        this.debts = debts;
        this.children = children;
        this.leases = leases;
        this.participants = participants;
    }

    @Override
    public void over(String runId) {
        for (StackSupport stack : stacks) {
            stack.debtsOf(runId).forEach(debt -> debts.keep(runId, debt));
            stack.keepCautions(runId);
        }
        Debt.of(DebtKind.NODES_ON, stayOn(runId)).ifPresent(debt -> debts.keep(runId, debt));
        Set<String> skipped = participants.in(runId).absentFor(Absence.SKIPPED_AT_POWER_ON, Absence.LOST);
        debts.keep(runId, DebtKind.NODES_SKIPPED, skipped);
        int leftOut = stepsLeftOut(decisions.of(runId));
        if (leftOut > 0) {
            debts.keep(runId, new Debt(DebtKind.STEPS, leftOut, List.of()));
        }
        ofClusters(runId).values().forEach(debt -> debts.keep(runId, debt));
        Debt.of(DebtKind.FINAL_CHECK, lossesOfTurns(runId)).ifPresent(debt -> debts.keep(runId, debt));
    }

    /** Lists the losses found by the child runs' final checks. Each names its turn, as it may be repaired by now. */
    private List<String> lossesOfTurns(String runId) {
        return children.ofParent(runId).stream()
                .filter(ChildRun::good)
                .flatMap(child -> debts.findThings(child.id(), DebtKind.FINAL_CHECK).stream()
                        .map(loss -> "the final check of %s found that %s".formatted(TurnProgress.nameOf(child), loss)))
                .toList();
    }

    /** Sums up the outstanding items of a site's clusters. While there are any, the site is not done as planned. */
    private Map<DebtKind, Debt> ofClusters(String runId) {
        List<String> done = children.ofParent(runId).stream()
                .filter(child -> child.good()
                        && !child.cluster().equals(leases.ofRun(runId).cluster()))
                .map(ChildRun::id)
                .toList();
        Map<DebtKind, Debt> sums = new EnumMap<>(DebtKind.class);
        debts.of(done).values().stream()
                .flatMap(List::stream)
                .forEach(debt -> sums.merge(debt.kind(), debt, Debt::plus));
        return sums;
    }

    /** Counts the skipped steps, and the waits that two people cut short. */
    static int stepsLeftOut(List<Decision> decisions) {
        return (int) decisions.stream()
                .filter(decision ->
                        (decision.skipsWork() && STEPS_OF_NO_STACK.contains(decision.step())) || endsAWait(decision))
                .count();
    }

    /** Whether two people have cut a wait short. If they did so before the first sample, the decision has no step. */
    private static boolean endsAWait(Decision decision) {
        return decision.isConfirmed(Decision.PROCEED)
                && (decision.step().equals(SharedSteps.SAMPLE_COMMAND)
                        || (decision.step().isEmpty() && decision.question() == Question.LONG_WAIT));
    }

    /**
     * Returns the hosts, of any stack, that did not shut down because a person skipped them or the plan kept them on.
     */
    private Set<String> stayOn(String runId) {
        Set<String> on = participants.in(runId).absentFor(Absence.SKIPPED_AT_SHUTDOWN);
        on.addAll(records.kept(runId, ShutDownHosts.KEPT_ON));
        on.removeAll(records.off(runId));
        return on;
    }
}
