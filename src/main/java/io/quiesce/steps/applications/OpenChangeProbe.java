package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.remote.hosts.RunningJob.JobState;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.StepContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Asks nodes about their stopped applications, running commands and sent shutdowns, and closes those that are over. A
 * node without such a change gets no command. Each stack probes its own kinds of change. Thread-safe.
 */
@Component
public final class OpenChangeProbe {

    private final OpenChanges changes;
    private final StoppedApplications applications;
    private final SentShutdowns shutdowns;
    private final PatchResults results;

    OpenChangeProbe(
            OpenChanges changes, StoppedApplications applications, SentShutdowns shutdowns, PatchResults results) {
        this.changes = changes;
        this.applications = applications;
        this.shutdowns = shutdowns;
        this.results = results;
    }

    public void refresh(StepContext context, Collection<String> answering) {
        Cluster cluster = context.cluster();
        shutdowns.refresh(context, cluster.nodeNames());
        closeEnded(
                context,
                changes.findOnNodes(cluster.name(), answering).stream()
                        .filter(OpenChange::isRunningCommand)
                        .toList());
        applications.refresh(context, answering);
    }

    /**
     * Returns a finding for each open change that is left after a fresh probe.
     *
     * @param going the nodes that the run shuts down or reboots; the nodes that it was started for count too
     */
    public List<Finding> findings(StepContext context, Collection<String> answering, Collection<String> going) {
        refresh(context, answering);
        String cluster = context.lock().cluster();
        List<String> affected = new ArrayList<>(going);
        Optional.ofNullable(context.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .ifPresent(affected::addAll);
        List<Finding> findings = findings(cluster, changes.entries(cluster), going, affected);
        List<String> hidden = changes.findHidden(cluster).stream()
                .map(OpenChange::text)
                .sorted()
                .toList();
        if (!hidden.isEmpty()) {
            findings.add(Finding.informs(cluster, OpenChangeCode.NOT_IN_INVENTORY, hidden));
        }
        return findings;
    }

    private static List<Finding> findings(
            String cluster, List<OpenChanges.Entry> open, Collection<String> going, Collection<String> affected) {
        List<Finding> findings = new ArrayList<>();
        Map<String, List<String>> noted = new TreeMap<>();
        for (OpenChanges.Entry entry : open) {
            OpenChange change = entry.change();
            if (change.mayTakeNodeDown()) {
                findings.add(SentShutdowns.warning(change));
            } else if (change.is(OpenChange.FAILED_PATCH) && going.contains(change.node())) {
                findings.add(PatchResults.warning(entry));
            } else if (!change.isRunningCommand() || !affected.contains(change.node())) {
                noted.computeIfAbsent(change.node().isEmpty() ? cluster : change.node(), node -> new ArrayList<>())
                        .add(change.phrase());
            } else if (change.is(OpenChange.PATCH)) {
                findings.add(Finding.blocks(change.node(), OpenChangeCode.PATCH_RUNS));
            } else {
                findings.add(Finding.needsConsent(change.node(), OpenChangeCode.COMMAND_RUNS, change.phrase()));
            }
        }
        noted.forEach(
                (subject, phrases) -> findings.add(Finding.informs(subject, OpenChangeCode.STILL_IN_EFFECT, phrases)));
        return findings;
    }

    /** Returns a blocking finding for each of these nodes whose patch may still be running. */
    public List<Finding> runningPatches(StepContext context, Collection<Target> going) {
        List<String> nodes = going.stream().map(Target::node).toList();
        closeEnded(context, patches(context, nodes));
        return patches(context, nodes).stream()
                .map(patch -> Finding.blocks(patch.node(), OpenChangeCode.PATCH_RUNS))
                .toList();
    }

    /** Whether a patch that this run has sent to the node may still be running. */
    public boolean hasOwnPatch(StepContext context, Target target) {
        boolean isOwn = changes.entries(target.cluster()).stream()
                .anyMatch(entry -> entry.runId().equals(context.runId())
                        && entry.change().is(OpenChange.PATCH)
                        && entry.change().node().equals(target.node()));
        return isOwn && !runningPatches(context, List.of(target)).isEmpty();
    }

    private List<OpenChange> patches(StepContext context, List<String> nodes) {
        return changes.findOnNodes(context.lock().cluster(), nodes).stream()
                .filter(change -> change.is(OpenChange.PATCH))
                .toList();
    }

    private void closeEnded(StepContext context, List<OpenChange> open) {
        if (open.isEmpty()) {
            return;
        }
        List<String> nodes = open.stream().map(OpenChange::node).distinct().toList();
        Map<OpenChange, JobState> ended = new HashMap<>();
        context.fanOut()
                .runOnEach(Target.listOf(context.lock().cluster(), nodes), target -> endedOn(context, target, open))
                .values()
                .forEach(ended::putAll);
        ended.forEach((change, job) -> {
            if (change.is(OpenChange.PATCH)) {
                results.ended(context, change.node(), change.name(), job.exitCode());
            } else {
                changes.close(context, change.node(), change.kind(), change.name());
            }
        });
    }

    private static Map<OpenChange, JobState> endedOn(StepContext context, Target target, List<OpenChange> open) {
        Map<OpenChange, JobState> ended = new HashMap<>();
        for (OpenChange change : open) {
            if (change.node().equals(target.node())) {
                RunningJob.state(target, change.name(), context.runner())
                        .asOptional()
                        .filter(job -> !job.runs())
                        .ifPresent(job -> ended.put(change, job));
            }
        }
        return ended;
    }
}
