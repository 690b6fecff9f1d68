package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Application;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.OpenChanges.Entry;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.ApplicationCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Tracks stopped applications as open changes. Thread-safe.
 *
 * <p>An application may be moved while it is stopped, and a second instance could corrupt its data. So each entry
 * records its {@link Copies}; see {@link SecondCopyGuard}.
 */
@Component
public final class StoppedApplications {

    private final OpenChanges changes;

    public StoppedApplications(OpenChanges changes) {
        this.changes = changes;
    }

    static OpenChange entryOf(String application, String node) {
        return OpenChange.of(node, OpenChange.APPLICATION, application, application + " is stopped");
    }

    /**
     * Records that the application is about to be stopped.
     *
     * @param running the nodes that will get the stop command
     * @param idle the nodes on which the step has just seen that it does not run
     */
    void recordStop(StepContext context, Application application, List<Target> running, List<Target> idle) {
        open(
                context,
                application,
                running.stream()
                        .map(target -> entryOf(application.name(), target.node()))
                        .toList(),
                idle);
    }

    /** Records a stop on one node, together with the stack's runbook that starts the application again. */
    public void recordStop(StepContext context, Application application, String node, Remedy remedy) {
        open(context, application, List.of(entryOf(application.name(), node).repairedBy(remedy)), List.of());
    }

    private void open(StepContext context, Application application, List<OpenChange> halts, List<Target> idle) {
        List<String> running = halts.stream().map(OpenChange::node).toList();
        List<String> asked =
                Stream.concat(running.stream(), idle.stream().map(Target::node)).toList();
        boolean hasOthers = running.size() > 1
                || stopped(context, application).anyMatch(change -> Copies.of(change) == Copies.ONE_OF_SEVERAL);
        Copies copies = hasOthers
                ? Copies.ONE_OF_SEVERAL
                : copiesAmong(
                        ApplicationInstances.probeUntilFound(context, application, node -> !asked.contains(node)));
        halts.forEach(halt -> changes.open(context, copies.recordIn(halt)));
        closeMoved(context, application, running);
    }

    private static Copies copiesAmong(ApplicationInstances others) {
        if (!others.running().isEmpty()) {
            return Copies.ONE_OF_SEVERAL;
        }
        return others.unknown().isEmpty() ? Copies.ONLY_COPY : Copies.UNKNOWN;
    }

    /** Asks these nodes, and closes the entries of the applications that run again, or have moved. */
    public void refresh(StepContext context, Collection<String> answering) {
        for (Application application : context.cluster().applications()) {
            List<OpenChange> open = stopped(context, application).toList();
            List<String> running = ApplicationInstances.probe(
                            context,
                            application,
                            node -> answering.contains(node)
                                    && open.stream()
                                            .anyMatch(change -> change.node().equals(node)
                                                    || Copies.of(change) == Copies.ONLY_COPY))
                    .running();
            if (!running.isEmpty()) {
                recordRunning(context, application.name(), running);
                closeMoved(context, application, running);
            }
        }
    }

    /** Closes the entry of a single-instance application that was stopped on one node and now runs on another. */
    void closeMoved(StepContext context, Application application, List<String> running) {
        stopped(context, application)
                .filter(change -> Copies.of(change) == Copies.ONLY_COPY && !running.contains(change.node()))
                .forEach(change -> {
                    context.note("%s has moved to %s, so it is not started on %s again."
                            .formatted(change.name(), Naming.all(running), change.node()));
                    recordRunning(context, change.name(), List.of(change.node()));
                });
    }

    /** Closes the application's entries on the nodes where it runs again, and on the nodes that it had moved from. */
    void recordRunning(StepContext context, String application, Collection<String> nodes) {
        List<Entry> stopped = stopped(context.lock().cluster());
        List<OpenChange> seen = stopped.stream()
                .map(Entry::change)
                .filter(change -> change.name().equals(application) && nodes.contains(change.node()))
                .toList();
        List<OpenChange> moved = moved(stopped);
        List<OpenChange> over = new ArrayList<>();
        if (!moved.containsAll(seen)) {
            moved.stream().filter(change -> change.name().equals(application)).forEach(over::add);
        }
        over.addAll(seen);
        over.forEach(change -> changes.close(context, change.node(), change.kind(), change.name()));
    }

    /** Returns the nodes on which a restart starts the application. */
    public List<String> nodesToStart(String cluster, String application) {
        return toStart(stopped(cluster)).stream()
                .filter(change -> change.name().equals(application))
                .map(OpenChange::node)
                .toList();
    }

    /** Tells the approver which applications the step will start and which it will not. */
    public List<Finding> findings(String cluster, String step) {
        List<Entry> stopped = stopped(cluster);
        List<Finding> findings = new ArrayList<>();
        if (!stopped.isEmpty()) {
            findings.add(Finding.informs(step, ApplicationCode.STILL_HALTED, listing(toStart(stopped))));
        } else if (changes.findHidden(cluster).stream().noneMatch(change -> change.is(OpenChange.APPLICATION))) {
            findings.add(Finding.informs(step, ApplicationCode.NONE_HALTED));
        }
        if (!moved(stopped).isEmpty()) {
            findings.add(Finding.informs(step, ApplicationCode.HALTED_ELSEWHERE_LATER, listing(moved(stopped))));
        }
        return findings;
    }

    private Stream<OpenChange> stopped(StepContext context, Application application) {
        return stopped(context.lock().cluster()).stream()
                .map(Entry::change)
                .filter(change -> change.name().equals(application.name()));
    }

    private List<Entry> stopped(String cluster) {
        return changes.entries(cluster).stream()
                .filter(entry -> entry.change().is(OpenChange.APPLICATION))
                .toList();
    }

    static List<OpenChange> toStart(List<Entry> stopped) {
        List<OpenChange> moved = moved(stopped);
        return stopped.stream()
                .map(Entry::change)
                .filter(change -> !moved.contains(change))
                .toList();
    }

    /** Returns the entries whose application has moved: a later run has stopped it on another node. */
    static List<OpenChange> moved(List<Entry> stopped) {
        return stopped.stream()
                .filter(entry -> Copies.of(entry.change()) != Copies.ONE_OF_SEVERAL)
                .filter(entry -> stopped.stream()
                        .anyMatch(later ->
                                later.change().name().equals(entry.change().name())
                                        && !later.runId().equals(entry.runId())
                                        && later.since().isAfter(entry.since())))
                .map(Entry::change)
                .toList();
    }

    private static List<String> listing(List<OpenChange> applications) {
        return applications.stream()
                .map(change -> "%s on %s".formatted(change.name(), change.node()))
                .toList();
    }
}
