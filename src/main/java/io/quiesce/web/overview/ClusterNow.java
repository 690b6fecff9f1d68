package io.quiesce.web.overview;

import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.ClusterState.Service;
import io.quiesce.core.facts.Readiness;
import io.quiesce.inventory.Stack;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunState;
import io.quiesce.runbooks.UndrawnAbort;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunbookEnd;
import io.quiesce.web.history.Tone;
import io.quiesce.web.live.StateWords;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is currently known about a cluster. Its last run counts only until a newer state has been checked. Pure.
 *
 * @param use null if no run holds the cluster lock
 * @param last the ended run that says most about the cluster, see {@code LastRuns}; null before the first
 * @param end the end event that {@code last} reached, if the diagram still has it
 */
record ClusterNow(
        String name,
        Stack stack,
        StateNow state,
        Hosts hosts,
        List<Readiness> readiness,
        @Nullable ClusterLockHolder use,
        @Nullable RunFacts last,
        Optional<RunbookEnd> end) {

    ClusterNow {
        readiness = List.copyOf(readiness);
    }

    /** Returns the last run if nothing newer is known: no run holds the cluster, and no check has found its state. */
    Optional<RunFacts> lastRunIfStateUnknown() {
        boolean isKnown = state.valid().isPresent() && !state.is(Service.UNKNOWN);
        return use == null && !isKnown ? Optional.ofNullable(last) : Optional.empty();
    }

    /** Whether the last run names a runbook that should follow it. */
    boolean lastLeftWork() {
        return end.flatMap(RunbookEnd::next).isPresent();
    }

    Tone lastTone() {
        return last == null ? Tone.over : last.tone(end);
    }

    /** Returns the cluster's part of the headline; empty if there is nothing to report. */
    Optional<Statement> trouble() {
        if (use != null && use.kept() != null) {
            return Optional.of(new Statement(StatusIcon.bad, name + ": " + use.state() + "."));
        }
        // a restart powers hosts on long before the next state is taken
        boolean isStillOff = state.age() != StateNow.Age.BEFORE_RUN
                && state.valid().filter(ClusterState::shutDown).isPresent();
        if (state.sign().isTrouble() || isStillOff) {
            return state.valid().map(found -> new Statement(state.sign(), StateWords.verdict(found) + "."));
        }
        return lastRunIfStateUnknown()
                .filter(run -> lastLeftWork() || run.state() == RunState.deleted)
                .map(run -> new Statement(
                        lastTone() == Tone.bad ? StatusIcon.bad : StatusIcon.over,
                        run.place() + ": " + ending(run) + "."));
    }

    static String ending(RunFacts run) {
        if (run.state() != RunState.deleted) {
            return String.valueOf(run.ending());
        }
        if (RunRow.MISSED.equals(run.outcome())) {
            return "A run missed its time";
        }
        return UndrawnAbort.OUTCOME.equals(run.outcome()) ? "A run was aborted" : "A run was deleted";
    }
}
