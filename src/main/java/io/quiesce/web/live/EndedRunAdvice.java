package io.quiesce.web.live;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what the page of an ended run says about the cluster, and which runbooks it offers. The cluster's checked
 * state takes precedence over the run's outcome. Pure.
 *
 * @param isLast whether no other run has taken the cluster lock since
 * @param heldBy the other run that holds the lock now
 */
record EndedRunAdvice(
        String runId, Instant ended, Tone tone, boolean isLast, Optional<String> heldBy, States states, Offers offers) {

    /**
     * @param latest the newest state, which may be older than the run
     * @param afterRun the state that was taken right after the run
     */
    record States(Optional<ClusterState> latest, Optional<ClusterState> afterRun, boolean checking) {}

    /**
     * @param also the second runbook that the run's end event names
     * @param again the same runbook once more
     * @param rejected whether the run ended because its plan was rejected
     */
    record Offers(NextRun.Offers next, Optional<StartButton> also, Optional<StartButton> again, boolean rejected) {}

    ClusterView view(List<Caution> cautions, List<ShownChange> open) {
        Optional<ClusterState> present = currentState();
        boolean leads = present.filter(state -> isLast || isOwn(state) || lastsSinceRun(state))
                .isPresent();
        NextRun.Situation now = new NextRun.Situation(present, states.checking(), tone, open);
        Optional<StartButton> button = NextRun.choose(now, offers.next())
                .map(NextRun::button)
                .or(() -> offers.again().filter(_ -> offers.rejected() && isLast))
                .filter(_ -> heldBy.isEmpty());
        return new ClusterView(
                present.map(ShownState::of).orElse(null),
                leads,
                leads ? null : states.afterRun().map(StateWords::headline).orElse(null),
                states.checking(),
                heldBy.orElse(null),
                button.orElse(null),
                heldBy.isPresent() ? List.of() : others(button, now),
                cautions,
                open);
    }

    /**
     * Returns the latest cluster state unless it is stale. It is stale if it predates this run's end, if another run
     * holds the lock, or if a later run has ended and a new check is pending.
     */
    private Optional<ClusterState> currentState() {
        boolean isOutdated = heldBy.isPresent() || (states.checking() && !isLast);
        return states.latest()
                .filter(state ->
                        !isOutdated && (isOwn(state) || !state.checkedAt().isBefore(ended)));
    }

    /** Whether this run is the status run that found the state. */
    private boolean isOwn(ClusterState state) {
        return state.runId().equals(runId);
    }

    /** Whether a problem that the run left is still there. */
    private boolean lastsSinceRun(ClusterState present) {
        return states.afterRun()
                .filter(then -> present.problems().stream()
                        .anyMatch(problem -> !present.since(problem).isAfter(then.checkedAt())))
                .isPresent();
    }

    private List<StartButton> others(Optional<StartButton> button, NextRun.Situation now) {
        List<StartButton> others = new ArrayList<>();
        offers.next()
                .followUp()
                .filter(_ -> now.needsFollowUp() && tone == Tone.remarks)
                .ifPresent(others::add);
        offers.also().filter(_ -> isLast).ifPresent(others::add);
        button.ifPresent(main -> others.removeIf(
                other -> other.runbook().equals(main.runbook()) && other.node().equals(main.node())));
        Stream.of(offers.next().remaining(), offers.again())
                .flatMap(Optional::stream)
                .filter(other -> button.filter(main -> main.action().equals(other.action()))
                        .isEmpty())
                .forEach(others::add);
        return others;
    }
}
