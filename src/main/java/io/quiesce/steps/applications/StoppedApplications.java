package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.changes.OpenChanges;
import io.quiesce.run.changes.OpenChanges.Entry;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.ApplicationCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * The open changes that are stopped applications. An application may have moved between two runs, and a second copy
 * could corrupt its data. So only the last run that stopped it says where it starts, unless it was seen on several
 * nodes at once. Thread-safe.
 */
@Component
public final class StoppedApplications {

    /** The detail of an application that ran on another node too. */
    static final String ONE_OF_SEVERAL = "one of several";

    private static final int MAX_ASKED = 3;

    private final OpenChanges changes;

    public StoppedApplications(OpenChanges changes) {
        this.changes = changes;
    }

    /**
     * @param running the nodes that are about to get the halt
     * @param asked the nodes whose answer the step has already
     */
    void beforeHalt(StepContext context, Application application, List<Target> running, List<Target> asked) {
        String detail = running.size() > 1 || runsElsewhere(context, application, asked) ? ONE_OF_SEVERAL : "";
        String name = application.name();
        running.forEach(target -> changes.open(
                context,
                OpenChange.of(target.node(), OpenChange.APPLICATION, name, name + " is stopped")
                        .withDetail(detail)));
    }

    private static boolean runsElsewhere(StepContext context, Application application, List<Target> asked) {
        List<Target> others = Target.listOf(
                        context.cluster().name(), context.cluster().nodeNames())
                .stream()
                .filter(target -> !asked.contains(target) && application.mayRunOn(target.node()))
                .limit(MAX_ASKED)
                .toList();
        Applications applications = new Applications(context.runner());
        return !others.isEmpty()
                && context.fanOut().over(others, target -> applications.runs(target, application)).values().stream()
                        .anyMatch(answer -> answer.asOptional().orElse(false));
    }

    /** Closes the application's changes on these nodes, and on the nodes from which it had moved to them. */
    public void seenRunning(StepContext context, String application, Collection<String> nodes) {
        List<Entry> stopped = stopped(context.lease().cluster());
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
        findings.add(
                stopped.isEmpty()
                        ? Finding.informs(step, ApplicationCode.NONE_HALTED)
                        : Finding.informs(step, ApplicationCode.STILL_HALTED, listing(toStart(stopped))));
        if (!moved(stopped).isEmpty()) {
            findings.add(Finding.informs(step, ApplicationCode.HALTED_ELSEWHERE_LATER, listing(moved(stopped))));
        }
        return findings;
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

    /** Returns those that a later run has stopped on another node. */
    static List<OpenChange> moved(List<Entry> stopped) {
        return stopped.stream()
                .filter(entry -> !entry.change().detail().equals(ONE_OF_SEVERAL))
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
