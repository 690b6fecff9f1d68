package io.quiesce.steps.finalcheck;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Collects the differences that the final check expects, because they were planned or decided. Thread-safe. */
@Component
record Intents(SnapshotProbe probe, SeenNodes seen) {

    Intent find(Run run, FinalCheckRecord record, Snapshot before, Snapshot after) {
        Cluster cluster = run.cluster();
        Intent ofStack = probe.stackOf(cluster)
                .map(stack -> stack.intent(
                        run, record.purpose(), run.findPlan().orElseThrow().findings(), after))
                .orElse(Intent.NONE);
        Set<String> nodes = new HashSet<>(ofStack.nodes());
        Set<String> names = new HashSet<>(ofStack.names());
        Set<Instance> instances = new HashSet<>(ofStack.instances());

        Stream.concat(run.participants().leftOut().stream(), run.decisions().objects(Decision::skipsWork).stream())
                .forEach(name -> (cluster.node(name).isPresent() ? nodes : names).add(name));
        record.reviewed().forEach(row -> instances.add(new Instance(row.name(), row.node())));
        instances.addAll(removedApplications(cluster, before));

        if (record.purpose() == RunPurpose.TAKE_OUT) {
            nodes.addAll(record.nodes());
        }
        // other approved runs may have shut down more nodes since the run that this one undoes
        if (record.purpose() == RunPurpose.BRING_BACK) {
            seen.findShutDown(cluster.name()).stream()
                    .filter(node -> !record.nodes().contains(node))
                    .forEach(nodes::add);
        }
        for (OpenChange change : run.openChanges().all()) {
            if (!change.node().isEmpty()
                    && !record.nodes().contains(change.node())
                    && !change.is(OpenChange.FAILED_PATCH)) {
                instances.add(new Instance(change.name(), change.node()));
                if (record.purpose() == RunPurpose.BRING_BACK) {
                    nodes.add(change.node());
                }
            }
        }
        return new Intent(nodes, names, instances);
    }

    /** Returns the applications that somebody has taken out of the inventory since. */
    private static List<Instance> removedApplications(Cluster cluster, Snapshot before) {
        return before.services().stream()
                .filter(services -> services.kind().equals(SnapshotProbe.APPLICATION))
                .flatMap(services -> services.running().stream())
                .filter(copy -> cluster.applications().stream()
                        .noneMatch(application ->
                                application.name().equals(copy.name()) && application.mayRunOn(copy.node())))
                .toList();
    }
}
