package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SentCommands;
import io.quiesce.run.execution.SentChange;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Run;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Lets a series download for all its hosts before the first turn, some at a time. Thread-safe. */
@Component
record SeriesDownloads(SeriesStore store, Holds holds, SentCommands commands, DownloadSettings settings) {

    boolean isSeries(Run run) {
        return store.find(run.id()).isPresent();
    }

    /**
     * Returns the hosts whose download may begin now. A series begins none that it could not use, and none once as many
     * have failed as may run: the mirror is then probably down.
     *
     * @param sent the downloads that run or have failed
     */
    List<Target> next(Run run, List<Target> due, Collection<SentChange> sent) {
        Series series = store.find(run.id()).orElse(null);
        if (series == null) {
            return due;
        }
        if (series.pace().isTooLate(run.now())
                || series.pauseRequestedBy() != null
                || holds.findAll().containsKey(series.cluster())
                || run.power().onBatterySince().isPresent()) {
            return List.of();
        }
        long open = sent.stream().filter(change -> !change.hasSucceeded()).count();
        List<Target> next = series.turns(TurnState.WAITING).stream()
                .flatMap(turn -> Target.listOf(series.cluster(), turn.turn().nodes()).stream())
                .filter(Set.copyOf(due)::contains)
                .limit(Math.max(0, settings.atOnce() - open))
                .toList();
        if (!next.isEmpty() && series.begunAt() == null) {
            store.markRunning(run.id());
        }
        return next;
    }

    /** Whether the series of this run has fetched the package lists of the node. */
    boolean hasFreshLists(Run run, String node) {
        return run.asChild()
                .filter(own -> commands.hasDownloaded(own.parentId(), node))
                .isPresent();
    }
}
