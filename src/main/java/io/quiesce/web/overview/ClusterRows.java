package io.quiesce.web.overview;

import io.quiesce.web.control.RemainingNodes;
import io.quiesce.web.control.StartButtons;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.history.Tone;
import io.quiesce.web.live.ClusterWarnings;
import io.quiesce.web.live.LeftBehind;
import io.quiesce.web.live.NextRun;
import io.quiesce.web.live.ShownChange;
import io.quiesce.web.live.ShownChanges;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Adds to each cluster's state what runs have left on it, and what to start next. Thread-safe. */
@Component
public final class ClusterRows {

    private final ClusterStates states;
    private final LongestWaits waits;
    private final StartableRunbooks startable;
    private final StartButtons buttons;
    private final RemainingNodes remaining;
    private final ShownChanges changes;
    private final ClusterWarnings warnings;
    private final Clock clock;
    private final ZoneId zone;

    ClusterRows(
            ClusterStates states,
            LongestWaits waits,
            StartableRunbooks startable,
            StartButtons buttons,
            RemainingNodes remaining,
            ShownChanges changes,
            ClusterWarnings warnings,
            Clock clock,
            ZoneId zone) {
        this.states = states;
        this.waits = waits;
        this.startable = startable;
        this.buttons = buttons;
        this.remaining = remaining;
        this.changes = changes;
        this.warnings = warnings;
        this.clock = clock;
        this.zone = zone;
    }

    /** Returns the rows of these clusters, in inventory order. */
    public List<ClusterRow> find(Collection<String> names) {
        RunbookEnds ends = startable.ends();
        return complete(
                states.all(waits.askingRunIds(), ends).stream()
                        .filter(cluster -> names.contains(cluster.name()))
                        .toList(),
                ends,
                new PageTime(clock.instant(), zone));
    }

    List<ClusterRow> complete(List<ClusterNow> clusters, RunbookEnds ends, PageTime time) {
        Function<String, LeftBehind> left = warnings.read();
        Function<String, List<ShownChange>> open = changes.findAll(ends);
        return clusters.stream()
                .map(cluster -> row(cluster, left.apply(cluster.name()), open.apply(cluster.name()), ends, time))
                .toList();
    }

    private ClusterRow row(
            ClusterNow cluster, LeftBehind left, List<ShownChange> open, RunbookEnds ends, PageTime time) {
        return new ClusterRow(
                cluster,
                Activity.of(cluster, ends.runbooks(), time),
                MainButton.of(cluster, open, offers(cluster, ends)),
                StartMenu.of(cluster, ends.runbooks(), time.now()),
                left,
                open);
    }

    private NextRun.Offers offers(ClusterNow cluster, RunbookEnds ends) {
        Optional<RunFacts> last = Optional.ofNullable(cluster.last());
        return new NextRun.Offers(
                remedy -> buttons.findForRemedy(cluster.name(), remedy, ends.runbooks())
                        .map(button ->
                                last.map(run -> button.withReasonFrom(run.id())).orElse(button)),
                last.flatMap(run -> buttons.findFollowUp(run, ends)),
                // a run that ended well has left no node, so it costs no query
                last.filter(_ -> cluster.use() == null && cluster.lastTone() != Tone.good)
                        .flatMap(remaining::button));
    }
}
