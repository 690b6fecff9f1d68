package io.quiesce.steps.applications;

import static io.quiesce.steps.support.StepFailureReason.MAY_RUN_ELSEWHERE;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Application;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.OpenChanges.Entry;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.ApplicationChange.Progress;
import io.quiesce.steps.applications.ApplicationChange.State;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Prevents a second instance of an application by probing the other nodes just before a start. It does not apply to
 * applications that are known to run on several nodes at once. Thread-safe.
 */
@Component
public final class SecondCopyGuard {

    private static final int MAX_NAMED = 5;

    private final PresenceProbe presence;
    private final Transcript transcript;

    SecondCopyGuard(PresenceProbe presence, Transcript transcript) {
        this.presence = presence;
        this.transcript = transcript;
    }

    /**
     * Returns empty if the application may be started on the node. Otherwise returns the progress to report instead,
     * which is {@code DONE} if the application has moved to another node.
     */
    public Optional<Progress> veto(Run run, Application application, String node) {
        Optional<Entry> halt = lastHalt(run, application, node);
        if (halt.filter(entry -> hadOthers(run, application, entry)).isPresent()) {
            return Optional.empty();
        }
        ApplicationInstances others = ApplicationInstances.probe(run, application, other -> !other.equals(node));
        if (!others.running().isEmpty()) {
            OpenChange change =
                    halt.map(Entry::change).orElseGet(() -> StoppedApplications.entryOf(application.name(), node));
            return Optional.of(runsElsewhere(run, application, change, others.running()));
        }
        List<String> doubtful = others.unknown().isEmpty() ? List.of() : mayBeOn(run, halt, others.unknown());
        return doubtful.isEmpty()
                ? Optional.empty()
                : Optional.of(new Progress(
                        State.UNANSWERED,
                        MAY_RUN_ELSEWHERE,
                        "%s was not started, since it may have moved to %s. Retry once that is known. If you are sure that it runs nowhere, start it by hand, and retry"
                                .formatted(application.name(), Naming.firstFew(doubtful, MAX_NAMED))));
    }

    private Optional<Entry> lastHalt(Run run, Application application, String node) {
        return run.openChanges().findLatest(node, OpenChange.APPLICATION, application.name());
    }

    /**
     * Whether the application also ran on other nodes when it was stopped. If that is unknown, it is enough
     * that the same run also stopped the application elsewhere.
     */
    private boolean hadOthers(Run run, Application application, Entry halt) {
        if (Copies.of(halt.change()) != Copies.UNKNOWN) {
            return Copies.of(halt.change()) == Copies.ONE_OF_SEVERAL;
        }
        return run.cluster().nodeNames().stream()
                .filter(other -> !other.equals(halt.change().node()))
                .flatMap(other -> lastHalt(run, application, other).stream())
                .anyMatch(other -> other.runId().equals(halt.runId()) && Copies.of(other.change()) == Copies.UNKNOWN);
    }

    /**
     * Handles an application that now runs on another node. If the stopped instance was the only one, it has moved. If
     * that is unknown, the step fails and asks a person, whose retry confirms the move.
     */
    private Progress runsElsewhere(Run run, Application application, OpenChange halt, List<String> running) {
        boolean isConfirmed = run.openChanges().hasAsked(halt);
        if (isConfirmed) {
            run.openChanges().open(Copies.ONLY_COPY.recordIn(halt));
        }
        if (isConfirmed || Copies.of(halt) == Copies.ONLY_COPY) {
            StoppedApplications.closeMoved(run, application, running);
            return new Progress(State.DONE);
        }
        run.openChanges().openAndAsk(Copies.IN_DOUBT.recordIn(halt));
        return new Progress(
                State.FAILED,
                MAY_RUN_ELSEWHERE,
                "%s was not started, since it runs on %s and may have moved there. If it belongs here too, start it by hand. Then retry"
                        .formatted(application.name(), Naming.firstFew(running, MAX_NAMED)));
    }

    /**
     * Returns the nodes without an answer that may be running the application. A silent node is ruled out only if its
     * BMC reports it off, the run that stopped the application shut it down, or the operator left it out.
     */
    private List<String> mayBeOn(Run run, Optional<Entry> halt, Map<Target, String> unknown) {
        Set<String> shutDown = halt.map(entry ->
                        transcript.forRun(entry.runId()).powerOffRequests().keySet())
                .orElse(Set.of());
        LeaveOut leftOut = RunScope.of(run).leaveOut();
        List<String> doubtful = new ArrayList<>();
        presence.ask(unknown.keySet(), run.runner()).forEach((target, seen) -> {
            boolean isOff = seen.isProvedOff()
                    || (shutDown.contains(target.node()) && !seen.answers())
                    || (leftOut.has(target.node()) && seen.presence() != NodePresence.UP);
            if (!isOff) {
                doubtful.add("%s (%s)".formatted(target.node(), unknown.get(target)));
            }
        });
        return doubtful;
    }
}
