package io.quiesce.web.live;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What to start next on a cluster that no run holds. The front page, the cluster's page, the page of an ended run and
 * the API all ask {@link #choose}, so they agree. Pure.
 *
 * @param remedy the same as a runbook and a node; null if the start needs the values of an earlier run
 */
public record NextRun(StartButton button, @Nullable Remedy remedy) {

    /**
     * What is known of the cluster.
     *
     * @param state empty unless it was checked after the last run
     * @param checking whether a newer state is on its way
     * @param tone how the last run ended
     */
    public record Situation(Optional<ClusterState> state, boolean checking, Tone tone, List<ShownChange> open) {

        /**
         * Whether the runbook that the last run's end event names is worth offering. The end event is only a guess, so
         * after a failed run it waits for the pending check.
         */
        boolean needsFollowUp() {
            return state.map(found -> !found.problems().isEmpty() || tone == Tone.remarks)
                    .orElse(!checking || tone.isDone());
        }
    }

    /**
     * What can be started.
     *
     * @param remedies gives the button of a remedy; empty if it cannot be started
     * @param followUp the runbook that the last run's end event names, unless later runs have superseded it
     * @param remaining a new series for the nodes that the last one has left
     */
    public record Offers(
            Function<Remedy, Optional<StartButton>> remedies,
            Optional<StartButton> followUp,
            Optional<StartButton> remaining) {}

    /** Restoring service comes first. A failed patch is repaired last, because the rest of its series includes that node. */
    public static Optional<NextRun> choose(Situation now, Offers offers) {
        boolean hasFailedPatch = now.open().stream().anyMatch(ShownChange::isFailedPatch);
        return now.state().stream()
                .flatMap(state -> state.remedies().stream())
                .flatMap(remedy -> offers.remedies().apply(remedy).map(button -> new NextRun(button, remedy)).stream())
                .findFirst()
                .or(() -> firstRepair(now.open().stream().filter(change -> !change.isFailedPatch()))
                        .map(NextRun::of))
                .or(() -> offers.followUp()
                        .filter(_ -> now.needsFollowUp() && !hasFailedPatch)
                        .map(NextRun::of))
                .or(() -> offers.remaining()
                        .or(() -> firstRepair(now.open().stream()))
                        .map(button -> new NextRun(button, null)));
    }

    private static NextRun of(StartButton button) {
        return new NextRun(button, new Remedy(button.runbook(), button.node().isEmpty() ? null : button.node()));
    }

    private static Optional<StartButton> firstRepair(Stream<ShownChange> changes) {
        return changes.flatMap(change -> Stream.ofNullable(change.repair())).findFirst();
    }
}
