package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Application;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.OpenChanges.Entry;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.ApplicationCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tracks stopped applications as open changes.
 *
 * <p>An application may be moved while it is stopped, and a second instance could corrupt its data. So each entry
 * records its {@link Copies}; see {@link SecondCopyGuard}.
 */
public final class StoppedApplications {

    private StoppedApplications() {}

    static OpenChange entryOf(String application, String node) {
        return OpenChange.of(node, OpenChange.APPLICATION, application, application + " is stopped");
    }

    /**
     * Records that the application is about to be stopped.
     *
     * @param running the nodes that will get the stop command
     * @param idle the nodes on which the step has just seen that it does not run
     */
    static void recordStop(Run run, Application application, List<Target> running, List<Target> idle) {
        open(
                run,
                application,
                running.stream()
                        .map(target -> entryOf(application.name(), target.node()))
                        .toList(),
                idle);
    }

    /** Records a stop on one node, together with the stack's runbook that starts the application again. */
    public static void recordStop(Run run, Application application, String node, Remedy remedy) {
        open(run, application, List.of(entryOf(application.name(), node).repairedBy(remedy)), List.of());
    }

    private static void open(Run run, Application application, List<OpenChange> halts, List<Target> idle) {
        List<String> running = halts.stream().map(OpenChange::node).toList();
        List<String> asked =
                Stream.concat(running.stream(), idle.stream().map(Target::node)).toList();
        boolean hasOthers = running.size() > 1
                || stopped(run, application).anyMatch(change -> Copies.of(change) == Copies.ONE_OF_SEVERAL);
        Copies copies = hasOthers
                ? Copies.ONE_OF_SEVERAL
                : copiesAmong(ApplicationInstances.probeUntilFound(run, application, node -> !asked.contains(node)));
        halts.forEach(halt -> run.openChanges().open(copies.recordIn(halt)));
        closeMoved(run, application, running);
    }

    private static Copies copiesAmong(ApplicationInstances others) {
        if (!others.running().isEmpty()) {
            return Copies.ONE_OF_SEVERAL;
        }
        return others.unknown().isEmpty() ? Copies.ONLY_COPY : Copies.UNKNOWN;
    }

    /** Asks these nodes, and closes the entries of the applications that run again, or have moved. */
    public static void refresh(Run run, Collection<String> answering) {
        for (Application application : run.cluster().applications()) {
            List<OpenChange> open = stopped(run, application).toList();
            List<String> running = ApplicationInstances.probe(
                            run,
                            application,
                            node -> answering.contains(node)
                                    && open.stream()
                                            .anyMatch(change -> change.node().equals(node)
                                                    || Copies.of(change) == Copies.ONLY_COPY))
                    .running();
            if (!running.isEmpty()) {
                recordRunning(run, application.name(), running);
                closeMoved(run, application, running);
            }
        }
    }

    /** Closes the entry of a single-instance application that was stopped on one node and now runs on another. */
    static void closeMoved(Run run, Application application, List<String> running) {
        stopped(run, application)
                .filter(change -> Copies.of(change) == Copies.ONLY_COPY && !running.contains(change.node()))
                .forEach(change -> {
                    run.note("%s has moved to %s, so it is not started on %s again."
                            .formatted(change.name(), Naming.all(running), change.node()));
                    recordRunning(run, change.name(), List.of(change.node()));
                });
    }

    /** Closes the application's entries on the nodes where it runs again, and on the nodes that it had moved from. */
    static void recordRunning(Run run, String application, Collection<String> nodes) {
        List<Entry> stopped = stopped(run.openChanges().entries());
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
        over.forEach(run.openChanges()::close);
    }

    /** Returns the nodes on which a restart starts the application. */
    public static List<String> nodesToStart(Run run, String application) {
        return toStart(stopped(run.openChanges().entries())).stream()
                .filter(change -> change.name().equals(application))
                .map(OpenChange::node)
                .toList();
    }

    /** Tells the approver which applications the step will start and which it will not. */
    public static List<Finding> findings(OpenChanges changes, String cluster, String step) {
        List<Entry> stopped = stopped(changes.entries(cluster));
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

    private static Stream<OpenChange> stopped(Run run, Application application) {
        return stopped(run.openChanges().entries()).stream()
                .map(Entry::change)
                .filter(change -> change.name().equals(application.name()));
    }

    private static List<Entry> stopped(List<Entry> all) {
        return all.stream()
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
