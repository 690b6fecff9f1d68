package io.quiesce.web.live;

import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Remedy;
import io.quiesce.web.control.StartButton;
import io.quiesce.web.history.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
     * @param next the runbook that the end event names, unless later runs have superseded it
     * @param again the same runbook once more
     * @param remaining a new series for the nodes that this one has left
     * @param rejected whether the run ended because its plan was rejected
     */
    record Offers(
            Function<Remedy, Optional<StartButton>> remedies,
            Optional<StartButton> next,
            Optional<StartButton> again,
            Optional<StartButton> remaining,
            boolean rejected) {}

    ClusterView view(List<Caution> cautions, List<ShownChange> open) {
        Optional<ClusterState> present = currentState();
        boolean leads = present.filter(state -> isLast || isOwn(state) || lastsSinceRun(state))
                .isPresent();
        Optional<StartButton> button = heldBy.isPresent() ? Optional.empty() : button(present, open);
        return new ClusterView(
                present.map(ShownState::of).orElse(null),
                leads,
                leads ? null : states.afterRun().map(StateWords::headline).orElse(null),
                states.checking(),
                heldBy.orElse(null),
                button.orElse(null),
                heldBy.isPresent() ? List.of() : others(button, present),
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

    /** Restoring service comes first. A failed patch is repaired last, because the rest of its series includes that node. */
    private Optional<StartButton> button(Optional<ClusterState> present, List<ShownChange> open) {
        return present.flatMap(this::remedy)
                .or(() -> firstRepair(open.stream().filter(change -> !change.isFailedPatch())))
                .or(() -> next(present).filter(any -> open.stream().noneMatch(ShownChange::isFailedPatch)))
                .or(offers::remaining)
                .or(() -> firstRepair(open.stream()))
                .or(() -> offers.again().filter(any -> offers.rejected() && isLast));
    }

    private static Optional<StartButton> firstRepair(Stream<ShownChange> changes) {
        return changes.flatMap(change -> Stream.ofNullable(change.repair())).findFirst();
    }

    private Optional<StartButton> remedy(ClusterState state) {
        return state.problems().stream()
                .map(CheckResult::remedy)
                .filter(Objects::nonNull)
                .flatMap(remedy -> offers.remedies().apply(remedy).stream())
                .findFirst();
    }

    /**
     * Returns the follow-up runbook of the end event, if the cluster's state shows a need for it or is unknown. The end
     * event is only a guess, so after a failed run its button is hidden until the pending check has finished.
     */
    private Optional<StartButton> next(Optional<ClusterState> present) {
        boolean isNeeded = present.map(state -> !state.problems().isEmpty() || tone == Tone.remarks)
                .orElse(!states.checking() || tone.isDone());
        return offers.next().filter(any -> isNeeded);
    }

    private List<StartButton> others(Optional<StartButton> button, Optional<ClusterState> present) {
        List<StartButton> others = new ArrayList<>();
        next(present).filter(any -> tone == Tone.remarks).ifPresent(others::add);
        button.ifPresent(main -> others.removeIf(
                other -> other.runbook().equals(main.runbook()) && other.node().equals(main.node())));
        Stream.of(offers.remaining(), offers.again())
                .flatMap(Optional::stream)
                .filter(other -> button.filter(main -> main.action().equals(other.action()))
                        .isEmpty())
                .forEach(others::add);
        return others;
    }
}
