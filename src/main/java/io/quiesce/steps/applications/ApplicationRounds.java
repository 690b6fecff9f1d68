package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.ApplicationChange.Progress;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Halts or starts one application on several nodes together, one round at a time. */
@Component
record ApplicationRounds(SentChanges changes, DrainSettings settings) {

    private static final String WAIT = "applications";
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /** The progress on each node after one round. */
    record Round(ApplicationChange change, Map<Target, Progress> nodes, Duration pause) {

        /** Sends the command to the nodes where it is due. */
        Round send() {
            List<Target> due = nodesIn(State.DUE);
            Map<Target, Progress> after = new TreeMap<>(nodes);
            after.putAll(change.run().nodes(due).ifAny().ask(change::send));
            return new Round(change, after, pause);
        }

        /**
         * Holds back the command where {@code veto} returns a progress, and uses that progress for the node instead.
         */
        Round withVetoes(Function<Target, Optional<Progress>> veto) {
            Map<Target, Progress> after = new TreeMap<>(nodes);
            nodesIn(State.DUE).forEach(target -> veto.apply(target).ifPresent(progress -> after.put(target, progress)));
            return new Round(change, after, pause);
        }

        Round without(State state) {
            Map<Target, Progress> others = new TreeMap<>(nodes);
            nodesIn(state).forEach(others::remove);
            return new Round(change, others, pause);
        }

        List<Target> nodesIn(State state) {
            return nodes.entrySet().stream()
                    .filter(node -> node.getValue().state() == state)
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /**
         * Returns the outcome of the step; empty if the change is done on all nodes. Failures are reported only when no
         * node is pending any more.
         */
        Optional<Outcome> outcome(String step, String whatSkipMeans) {
            if (!nodesIn(State.PENDING).isEmpty()) {
                Map<Target, String> awaited = new TreeMap<>();
                nodesIn(State.PENDING).forEach(target -> awaited.put(target, change.pendingText()));
                Waits.showNodes(change.run(), WAIT, awaited);
                return Optional.of(Outcome.again(pause));
            }
            Map<Target, String> problems = new TreeMap<>();
            nodes.forEach((target, progress) -> {
                if (progress.state() != State.DONE) {
                    problems.put(target, progress.problem());
                }
            });
            if (!problems.isEmpty()) {
                Waits.end(change.run(), WAIT);
            }
            return nodes.values().stream()
                    .filter(progress -> progress.state() != State.DONE)
                    .findFirst()
                    .map(first -> Failures.onNodes(first.reason(), step, problems, whatSkipMeans))
                    .map(nodesIn(State.FAILED).isEmpty() ? Outcome::transientFailure : Outcome::failed);
        }
    }

    /** Probes the state of the change on each node, without starting it. */
    Round probe(Run run, Verb verb, Application application, List<Target> targets) {
        ApplicationChange change = new ApplicationChange(verb, application, settings.downWithin(), run, changes);
        return new Round(
                change,
                new TreeMap<>(run.nodes(targets).ifAny().ask(change::check)),
                Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE));
    }

    /**
     * Ends the wait shown on the run's page. Call it after the last application: every round revisits the finished
     * applications, which would otherwise end the wait too early.
     */
    void endWait(Run run) {
        Waits.end(run, WAIT);
    }
}
