package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.applications.ApplicationRounds.Round;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.NodeMemos;
import io.quiesce.steps.support.RunScope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Component;

/**
 * Stops applications that have started again after the run stopped them. For example, a package upgrade starts its
 * service, which undoes the drain or flush of the first stop. Thread-safe.
 */
@Component
public final class RestartedApplications {

    private final ApplicationRounds rounds;
    private final MayStop mayStop;
    private final IndependentShutdown independentShutdown;

    RestartedApplications(ApplicationRounds rounds, MayStop mayStop, IndependentShutdown independentShutdown) {
        this.rounds = rounds;
        this.mayStop = mayStop;
        this.independentShutdown = independentShutdown;
    }

    /**
     * Returns empty once no application runs on the nodes; otherwise the outcome of the step.
     *
     * @param patched the nodes that the run has patched. An application that only the patch has started there is not
     *     started after the reboot
     */
    public Optional<Outcome> stopBeforeReboot(Run run, String step, List<Target> going, List<String> patched) {
        return halt(run, step, going, patched, UnaryOperator.identity());
    }

    /**
     * Like {@link #stopBeforeReboot}, but ignores a node that does not answer: an earlier attempt may have shut it down.
     */
    public Optional<Outcome> stopBeforePowerOff(Run run, String step, List<Target> going) {
        return halt(run, step, going, List.of(), round -> round.without(State.UNANSWERED));
    }

    /**
     * Returns the hosts that run no application and may be shut down ahead of the others. Returns none unless
     * {@link IndependentShutdown} applies.
     */
    public List<Target> findIdleHosts(Run run, List<Target> going) {
        List<Target> idle = independentShutdown.appliesTo(run) ? going : List.of();
        for (Application application : RunScope.of(run).remainingApplications()) {
            idle = rounds.probe(run, Verb.HALT, application, idle).nodesIn(State.DONE);
        }
        return idle;
    }

    private Optional<Outcome> halt(
            Run run, String step, List<Target> going, List<String> patched, UnaryOperator<Round> judged) {
        List<String> drained = run.memory().get(NodeMemos.DRAINED);
        List<Target> targets =
                going.stream().filter(target -> drained.contains(target.node())).toList();
        for (Application application : RunScope.of(run).remainingApplications()) {
            Round round = judged.apply(rounds.probe(run, Verb.HALT, application, targets));
            List<Target> due = round.nodesIn(State.DUE);
            // the application is serving again, so check once more that the cluster can spare these nodes
            Optional<Outcome> refusal = mayStop.ask(run, step, due.isEmpty() ? due : going);
            if (refusal.isPresent()) {
                return refusal;
            }
            // record instances that were started after the first stop, so that they are started again later
            List<String> known = due.isEmpty() ? List.of() : StoppedApplications.nodesToStart(run, application.name());
            List<Target> unknown = due.stream()
                    .filter(target -> !known.contains(target.node()) && !patched.contains(target.node()))
                    .toList();
            if (!unknown.isEmpty()) {
                StoppedApplications.recordStop(run, application, unknown, round.nodesIn(State.DONE));
            }
            due.forEach(target -> run.note("%s is running on %s, and is stopped before that host goes down."
                    .formatted(application.name(), target.node())));
            Optional<Outcome> unfinished = round.send()
                    .outcome(step, "These nodes stay on, and %s may still run there.".formatted(application.name()));
            if (unfinished.isPresent()) {
                return unfinished;
            }
        }
        rounds.endWait(run);
        recordSkipped(run, going);
        return Optional.empty();
    }

    /**
     * Records the applications that still run on hosts where a person skipped the stop. They go down with their host,
     * and must be started again later like the others.
     */
    private void recordSkipped(Run run, List<Target> going) {
        Set<String> skipped = run.participants().absentFor(Absence.SKIPPED_AT_APPLICATION_STOP);
        List<Target> targets =
                going.stream().filter(target -> skipped.contains(target.node())).toList();
        for (Application application : RunScope.of(run).remainingApplications()) {
            Round round = rounds.probe(run, Verb.HALT, application, targets);
            if (!round.nodesIn(State.DUE).isEmpty()) {
                StoppedApplications.recordStop(run, application, round.nodesIn(State.DUE), round.nodesIn(State.DONE));
            }
        }
    }
}
