package io.quiesce.web.live;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.web.control.RemainingNodes;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.history.LastRuns;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads what is known about the cluster of a run. Thread-safe. */
@Component
record ClusterViews(
        Inventory inventory,
        ClusterStatus status,
        Cautions cautions,
        ClusterLocks locks,
        StartButtons buttons,
        LastRuns lastRuns,
        RepeatedRun again,
        RemainingNodes remaining,
        ShownChanges changes,
        NodeReboots reboots) {

    /** For a run that has made its plan and has changed nothing. An old plan-only run offers no remedy. */
    ClusterView atPlan(RunFacts run, PlanVerdict plan) {
        Optional<ShownState> state = status.findLatest(run.cluster()).map(ShownState::of);
        boolean isOutdated = !run.isActive() && again.hasSuccessor(run);
        return isOutdated
                ? ClusterView.NONE
                : new ClusterView(
                        state.orElse(null),
                        false,
                        null,
                        false,
                        null,
                        plan.remedyOfBlock().orElse(null),
                        List.of(),
                        List.of(),
                        List.of());
    }

    /** Builds the view for the exported record. It always shows how the run left the cluster, not its current state. */
    ClusterView forRecord(RunFacts run) {
        ShownState state = status.findAfterRun(run.id()).map(ShownState::of).orElse(null);
        return new ClusterView(
                state, state != null, null, false, null, null, List.of(), cautions.findByRun(run.id()), List.of());
    }

    /** For a run that waits for an answer. Whoever decides needs to know what is in effect. */
    ClusterView atQuestion(RunFacts run, RunbookEnds ends) {
        return ClusterView.of(changes.findForRun(run, true, ends));
    }

    /** For a series that is active. */
    ClusterView inSeries(RunFacts run, List<ShownChange> open) {
        ShownState state = status.findLatest(run.cluster()).map(ShownState::of).orElse(null);
        return new ClusterView(state, false, null, false, null, null, List.of(), List.of(), open);
    }

    /** @param cleaning whether the run's clean-up still holds the lock; the state is taken after it */
    ClusterView afterEnd(RunFacts run, Instant ended, RunbookEnds ends, boolean cleaning) {
        if (inventory.clusterOrSite(run.cluster()).isEmpty()) {
            return forRecord(run);
        }
        boolean checking = status.isBeingChecked(run.cluster()) || (cleaning && status.isAwaitedAfter(run.id()));
        var states =
                new EndedRunAdvice.States(status.findLatest(run.cluster()), status.findAfterRun(run.id()), checking);
        var next = new NextRun.Offers(
                remedy -> buttons.findForRemedy(run.cluster(), remedy, ends.runbooks())
                        .map(button -> button.withReasonFrom(run.id())),
                buttons.findFollowUp(run, ends).filter(any -> lastRuns.determinesState(run)),
                remaining.button(run));
        Optional<StartButton> also = ends.findReachedBy(run)
                .flatMap(RunbookEnd::also)
                .flatMap(runbook ->
                        next.remedies().apply(new Remedy(runbook, run.node().isEmpty() ? null : run.node())));
        var offers = new EndedRunAdvice.Offers(next, also, again.button(run), again.isRejected(run));
        Optional<String> heldBy =
                locks.findByCluster(run.cluster()).map(ClusterLock::runId).filter(id -> !id.equals(run.id()));
        boolean isLast = again.isLast(run);
        return new EndedRunAdvice(run.id(), ended, run.tone(ends.findReachedBy(run)), isLast, heldBy, states, offers)
                .view(cautionsOf(run, isLast), changes.findForRun(run, isLast, ends))
                .withReboots(run.tone(ends.findReachedBy(run)) == Tone.good ? "" : NodeWords.reboots(rebootsOf(run)));
    }

    /** Returns the run's reboots. For a series, returns those of its unfinished nodes. */
    private List<NodeReboot> rebootsOf(RunFacts run) {
        List<String> left = remaining.nodes(run.id());
        return left.isEmpty() ? reboots.findByRuns(List.of(run.id())) : reboots.provedInSeries(run.id(), left);
    }

    /** The last run of a cluster also repeats the open warnings of earlier runs, and that of a site those of its clusters. */
    private List<Caution> cautionsOf(RunFacts run, boolean isLast) {
        List<Caution> open = isLast ? cautions.findOpen() : List.of();
        return Stream.concat(cautions.findByRun(run.id()).stream(), open.stream())
                .filter(caution -> inventory.withSites(caution.cluster()).contains(run.cluster()))
                .distinct()
                .toList();
    }
}
