package io.quiesce.steps.applications;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.remote.hosts.RunningJob.JobState;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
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

    private final SentShutdowns shutdowns;

    OpenChangeProbe(SentShutdowns shutdowns) {
        this.shutdowns = shutdowns;
    }

    public void refresh(Run run, Collection<String> answering) {
        Cluster cluster = run.cluster();
        shutdowns.refresh(run, cluster.nodeNames());
        closeEnded(
                run,
                run.openChanges().onNodes(answering).stream()
                        .filter(OpenChange::isRunningCommand)
                        .toList());
        StoppedApplications.refresh(run, answering);
    }

    /**
     * Returns a finding for each open change that is left after a fresh probe.
     *
     * @param going the nodes that the run shuts down or reboots; the nodes that it was started for count too
     */
    public List<Finding> findings(Run run, Collection<String> answering, Collection<String> going) {
        refresh(run, answering);
        String cluster = run.clusterName();
        List<String> affected = new ArrayList<>(going);
        Optional.ofNullable(run.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .ifPresent(affected::addAll);
        List<Finding> findings = findings(cluster, run.openChanges().entries(), going, affected);
        List<String> hidden = run.openChanges().hidden().stream()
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
    public static List<Finding> runningPatches(Run run, Collection<Target> going) {
        List<String> nodes = Target.names(going);
        closeEnded(run, patches(run, nodes));
        return patches(run, nodes).stream()
                .map(patch -> Finding.blocks(patch.node(), OpenChangeCode.PATCH_RUNS))
                .toList();
    }

    /** Whether a patch that this run has sent to the node may still be running. */
    public static boolean hasOwnPatch(Run run, Target target) {
        boolean isOwn = run.openChanges().entries().stream()
                .anyMatch(entry -> entry.runId().equals(run.id())
                        && entry.change().is(OpenChange.PATCH)
                        && entry.change().node().equals(target.node()));
        return isOwn && !runningPatches(run, List.of(target)).isEmpty();
    }

    private static List<OpenChange> patches(Run run, List<String> nodes) {
        return run.openChanges().onNodes(nodes).stream()
                .filter(change -> change.is(OpenChange.PATCH))
                .toList();
    }

    private static void closeEnded(Run run, List<OpenChange> open) {
        if (open.isEmpty()) {
            return;
        }
        List<String> nodes = open.stream().map(OpenChange::node).distinct().toList();
        Map<OpenChange, JobState> ended = new HashMap<>();
        run.nodesNamed(nodes).ask(target -> endedOn(run, target, open)).values().forEach(ended::putAll);
        ended.forEach((change, job) -> {
            if (change.is(OpenChange.PATCH)) {
                PatchResults.ended(run, change.node(), change.name(), job.exitCode());
            } else {
                run.openChanges().close(change);
            }
        });
    }

    private static Map<OpenChange, JobState> endedOn(Run run, Target target, List<OpenChange> open) {
        Map<OpenChange, JobState> ended = new HashMap<>();
        for (OpenChange change : open) {
            if (change.node().equals(target.node())) {
                RunningJob.state(target, change.name(), run.runner())
                        .asOptional()
                        .filter(job -> !job.runs())
                        .ifPresent(job -> ended.put(change, job));
            }
        }
        return ended;
    }
}
