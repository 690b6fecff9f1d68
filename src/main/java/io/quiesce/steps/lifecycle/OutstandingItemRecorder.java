package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.RunEndListener;
import io.quiesce.steps.applications.HaltApplications;
import io.quiesce.steps.applications.StartApplications;
import io.quiesce.steps.drawn.ActByCommand;
import io.quiesce.steps.drawn.RunCommand;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StoredAbsences;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Records what a finished run has left outstanding. That determines how its end is labelled. */
@Component
record OutstandingItemRecorder(
        List<StackSupport> stacks,
        Decisions decisions,
        Memos memos,
        OutstandingItems outstandingItems,
        ChildRuns children,
        ClusterLocks locks,
        StoredAbsences participants,
        FinalChecks finalChecks)
        implements RunEndListener {

    /**
     * Skipping one of these shared steps leaves work outstanding. {@link StackSupport} reports on a stack's own steps.
     */
    private static final Set<String> SHARED_STEPS = Set.of(
            Step.beanOf(RunCommand.class),
            Step.beanOf(ActByCommand.class),
            SharedSteps.SAMPLE_COMMAND,
            SharedSteps.RUN_CHECK,
            SharedSteps.CHECK_BY_COMMAND,
            Step.beanOf(HaltApplications.class),
            Step.beanOf(StartApplications.class));

    @Override
    public void onRunEnded(String runId) {
        for (StackSupport stack : stacks) {
            stack.findOutstandingItems(runId).forEach(outstandingItem -> outstandingItems.save(runId, outstandingItem));
            stack.saveCautions(runId);
        }
        OutstandingItem.of(OutstandingKind.NODES_ON, stayOn(runId))
                .ifPresent(outstandingItem -> outstandingItems.save(runId, outstandingItem));
        Set<String> skipped = participants.forRun(runId).absentFor(Absence.SKIPPED_AT_POWER_ON, Absence.LOST);
        outstandingItems.save(runId, OutstandingKind.NODES_SKIPPED, skipped);
        int leftOut = stepsLeftOut(decisions.findByRun(runId));
        if (leftOut > 0) {
            outstandingItems.save(runId, new OutstandingItem(OutstandingKind.STEPS, leftOut, List.of()));
        }
        sumOverClusters(runId).values().forEach(outstandingItem -> outstandingItems.save(runId, outstandingItem));
        OutstandingItem.of(OutstandingKind.FINAL_CHECK, lossesOfSeries(runId))
                .ifPresent(outstandingItem -> outstandingItems.save(runId, outstandingItem));
    }

    /**
     * Lists the losses found by the child runs' final checks, and then those that only the series' own has found. Each
     * of the former names its turn, as it may be repaired by now.
     */
    private List<String> lossesOfSeries(String runId) {
        Set<String> own = new LinkedHashSet<>(finalChecks.find(runId).problems());
        List<String> losses = new ArrayList<>();
        for (ChildRun child :
                children.findByParent(runId).stream().filter(ChildRun::good).toList()) {
            for (String loss : outstandingItems.findObjects(child.id(), OutstandingKind.FINAL_CHECK)) {
                losses.add("the final check of %s found that %s".formatted(TurnProgress.nameOf(child), loss));
                own.remove(loss);
            }
        }
        losses.addAll(own);
        return losses;
    }

    /** Sums up the outstanding items of a site's clusters. While there are any, the site is not done as planned. */
    private Map<OutstandingKind, OutstandingItem> sumOverClusters(String runId) {
        List<String> done = children.findByParent(runId).stream()
                .filter(child -> child.good()
                        && !child.cluster().equals(locks.requireByRun(runId).cluster()))
                .map(ChildRun::id)
                .toList();
        Map<OutstandingKind, OutstandingItem> sums = new EnumMap<>(OutstandingKind.class);
        outstandingItems.findByRuns(done).values().stream()
                .flatMap(List::stream)
                .forEach(outstandingItem -> sums.merge(outstandingItem.kind(), outstandingItem, OutstandingItem::plus));
        return sums;
    }

    /** Counts the skipped steps, and the waits that two people cut short. */
    static int stepsLeftOut(List<Decision> decisions) {
        return (int) decisions.stream()
                .filter(decision ->
                        (decision.skipsWork() && SHARED_STEPS.contains(decision.step())) || endsAWait(decision))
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
        Set<String> on = participants.forRun(runId).absentFor(Absence.SKIPPED_AT_SHUTDOWN);
        on.addAll(memos.forRun(runId).get(NodeMemos.KEPT_ON));
        on.removeAll(memos.forRun(runId).get(NodeMemos.OFF));
        on.addAll(outstandingItems.findObjects(runId, OutstandingKind.NODES_ON));
        return on;
    }
}
