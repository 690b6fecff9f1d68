package io.quiesce.steps.children;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLockedException;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.RunTimes;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.LeftOutHosts;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The site-specific part of {@link RunSeries}: handles locked or powered-off clusters, and power failures. */
@Component
record SiteRound(
        SeriesStore store,
        SiteTurns turns,
        ClusterLocks locks,
        RunTimes times,
        Transcript transcript,
        LeftOutHosts leftOut,
        Inventory inventory,
        RefusedLayouts layouts) {

    private static final String SILENT = "No node answers, so the cluster is left out. It is not known to be off.";

    /** Locks the clusters that have become free. Under the {@code go-on} policy, also begins the turns that are due. */
    void prepare(Run run, Series whole) {
        layouts.abortRuns(whole);
        Series series = whole.without(this::hasLostAllHosts);
        series.turns().stream()
                .filter(turn -> !turn.turn().hasOwnPlan() && locks.isFree(turn.name()))
                .forEach(turn -> lock(run, turn.name()));
        for (TurnProgress turn : findDeadline(run, series)
                .map(rule -> rule.dueTurns(series, run.now()))
                .orElse(List.of())) {
            if (store.begin(run.id(), turn.name()) && turn.attempt() == 0 && BatteryDeadline.isHeld(series, turn)) {
                record(
                        run,
                        turn,
                        "begin",
                        "An earlier tier has not finished, but the battery leaves no more time to wait.");
            }
        }
    }

    /**
     * Whether the turn's run has left out all of its hosts. Such a cluster does not delay later tiers, just like one
     * that was unreachable when its turn came.
     */
    private boolean hasLostAllHosts(TurnProgress turn) {
        return turn.state() == TurnState.RUNNING
                && Optional.ofNullable(turn.child())
                        .flatMap(child -> locks.findHeldByRun(child.id()))
                        .flatMap(lock -> inventory
                                .cluster(turn.name())
                                .filter(cluster -> new RunScope(lock, cluster).leavesOutAll("all")))
                        .isPresent();
    }

    private void lock(Run run, String cluster) {
        try {
            transcript.write(() -> locks.takeFor(run.lock(), List.of(cluster)));
        } catch (ClusterLockedException raced) {
            run.note(String.valueOf(raced.getMessage()));
        }
    }

    /**
     * Whether a waiting turn may still be started by {@link BatteryDeadline}. The site must not ask about a failure
     * meanwhile, because no turn begins while the question is open.
     */
    boolean awaitsDeadline(Run run, Series series) {
        return series.first(TurnState.WAITING).isPresent()
                && findDeadline(run, series).map(BatteryDeadline::batteryEnds).isPresent();
    }

    /** Skips a failed turn whose run has refused the layout of its cluster, and returns whether it did. */
    boolean skipsRefusedLayout(Run run, Series series) {
        for (TurnProgress turn : series.turns(TurnState.FAILED)) {
            Optional<String> reason = layouts.findReason(turn);
            if (reason.isPresent() && store.skip(run.id(), turn, Starter.QUIESCE)) {
                record(run, turn, "leave-out", SiteCode.LAYOUT_STAYS_ON.text(reason.get()));
                return true;
            }
        }
        return false;
    }

    /** Returns empty unless the site is shut down under the {@code go-on} policy. */
    private Optional<BatteryDeadline> findDeadline(Run run, Series series) {
        if (!run.power().hasGoOnPolicy()) {
            return Optional.empty();
        }
        Map<String, Duration> durations = new HashMap<>();
        series.turns()
                .forEach(turn -> times.find(turn.name(), turn.turn().runbook(""))
                        .ifPresent(took -> durations.put(turn.name(), took)));
        Optional<Instant> ends = run.power()
                .onBatterySince()
                .flatMap(failure -> run.cluster().battery().map(failure::plus));
        return Optional.of(new BatteryDeadline(ends.orElse(null), durations));
    }

    /** Whether the site has yet to obtain this cluster's lock from another run. */
    boolean isBusy(Run run, TurnProgress turn) {
        return !turn.turn().hasOwnPlan() && !turns.holds(run, turn.name());
    }

    /**
     * Ends a turn without a child run, and returns whether it did. A cluster that is proved off counts as done. Under
     * the {@code go-on} policy, an unreachable cluster is skipped.
     */
    boolean endsWithoutRun(Run run, TurnProgress turn) {
        Optional<List<Sighting>> silent = turns.ifAllSilent(run, turn.turn());
        if (silent.isEmpty()) {
            return false;
        }
        if (SiteTurns.areOff(silent.get())) {
            run.note(turn.name() + " is off already, and counts as done.");
            store.finish(run.id(), turn.name());
            return true;
        }
        // probe a second time, because a live node may miss one probe
        boolean isLeftOut = run.power().hasGoOnPolicy()
                && turns.ifAllSilent(run, turn.turn()).isPresent();
        if (isLeftOut && store.skip(run.id(), turn, Starter.QUIESCE)) {
            leftOut.save(run, turn.name(), inventory.require(turn.name()).nodeNames());
            record(run, turn, "leave-out", SILENT);
        }
        return isLeftOut;
    }

    private void record(Run run, TurnProgress turn, String choice, String why) {
        String comment = turn.name() + ": " + why;
        transcript.write(() -> transcript.recordSteering(
                run.id(),
                Starter.IN_ADVANCE,
                Starter.QUIESCE,
                choice,
                "",
                comment,
                event -> event.withCluster(turn.name())));
        run.note(comment);
    }
}
