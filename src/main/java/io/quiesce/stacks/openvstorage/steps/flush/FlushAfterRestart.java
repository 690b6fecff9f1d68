package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.plan.FlushProof;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.steps.flush.FlushRequests.FlushRequest;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Finds out at the end of a restart whether the data that a shutdown did not flush has reached the backend. */
@Component
public final class FlushAfterRestart {

    /** After this time a person decides whether to check again. The upload goes on either way. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Cautions cautions;
    private final OutstandingItems outstandingItems;
    private final FlushResults results;

    FlushAfterRestart(Cautions cautions, OutstandingItems outstandingItems, FlushResults results) {
        this.cautions = cautions;
        this.outstandingItems = outstandingItems;
        this.results = results;
    }

    /**
     * Makes or polls the snapshots. When the wait is over, deletes them and saves a warning or an all-clear for each
     * node.
     *
     * @return the reason for each node whose data has not arrived; an empty optional if the caller should poll again
     */
    public Optional<Map<String, String>> verify(Run run, RestartPlan plan) {
        if (plan.toVerify().isEmpty()) {
            return Optional.of(Map.of());
        }
        // stored first, so that the clean-up after an abort finds the snapshots
        outstandingItems.save(
                run.id(),
                OutstandingKind.SNAPSHOTS,
                plan.toVerify().stream().flatMap(data -> data.disks().stream()).toList());
        VolumeSample sample = ask(run, plan, Volumes::snapshotAndPoll);
        results.record(
                run,
                FlushKind.AFTER_RESTART,
                FlushPoll.ofRestart(LeftoverNames.snapshot(run.id()), plan.toVerify(), sample));
        List<String> uploading = run.waited().compareTo(TIMEOUT) >= 0
                ? List.of()
                : plan.toVerify().stream()
                        .filter(data -> FlushProof.isUploading(data, sample))
                        .map(data -> "Not in the backend yet: " + data.description())
                        .toList();
        Waits.show(run, "uploads", uploading);
        if (!uploading.isEmpty()) {
            return Optional.empty();
        }
        results.close(run, FlushKind.AFTER_RESTART);
        removeSnapshots(run, plan).forEach(run::note);
        Map<String, String> doubts = new TreeMap<>();
        for (UnflushedWrites data : plan.toVerify()) {
            Optional<String> doubt = FlushProof.doubt(data, sample);
            doubt.ifPresent(why -> doubts.put(data.node().isEmpty() ? plan.cluster() : data.node(), why));
            keepStatement(run, plan.cluster(), data, doubt);
        }
        return Optional.of(doubts);
    }

    private void keepStatement(Run run, String cluster, UnflushedWrites data, Optional<String> doubt) {
        String topic = UnflushedWrites.TOPIC;
        Caution statement = doubt.map(why -> Caution.warning(
                        cluster,
                        data.node(),
                        topic,
                        "%s Checked after the restart: %s.".formatted(data.warning(), why)))
                .orElseGet(() -> Caution.allClear(
                        cluster,
                        data.node(),
                        topic,
                        "The data that the shutdown left%s has reached the backend: %s."
                                .formatted(data.node().isEmpty() ? "" : " on " + data.node(), data.description())));
        if (doubt.isEmpty()) {
            cautions.clear(cluster, data.node(), topic, run.now());
        }
        cautions.save(run.id(), statement);
        run.note(statement.text());
    }

    boolean mayHaveSnapshots(Run run) {
        return outstandingItems.findByRuns(List.of(run.id())).getOrDefault(run.id(), List.of()).stream()
                .anyMatch(outstandingItem -> outstandingItem.kind() == OutstandingKind.SNAPSHOTS);
    }

    /** Returns a sentence for each place where a snapshot may be left. */
    List<String> removeSnapshots(Run run, RestartPlan plan) {
        String snapshot = LeftoverNames.snapshot(run.id());
        VolumeSample ended = ask(run, plan, Volumes::deleteSnapshots);
        List<String> places = new ArrayList<>();
        ended.notRead().keySet().forEach(node -> places.add(node.node()));
        ended.faults().keySet().forEach(node -> places.add(node.node()));
        ended.volumes().stream()
                .filter(volume -> volume.state().local() && !volume.state().atRest())
                .forEach(volume -> places.add(volume.key()));
        outstandingItems.save(run.id(), OutstandingKind.SNAPSHOTS, places);
        return places.stream()
                .map(place -> "%s: a snapshot named %s may be left".formatted(place, snapshot))
                .toList();
    }

    private static VolumeSample ask(Run run, RestartPlan plan, FlushRequest request) {
        Optional<Cluster> cluster = run.findCluster();
        List<String> nodes = cluster.map(Cluster::nodeNames).orElse(List.of()).stream()
                .filter(node -> !plan.leftAlone().contains(node))
                .filter(node -> plan.toVerify().stream()
                        .anyMatch(data -> data.node().isEmpty() || data.node().equals(node)))
                .toList();
        if (nodes.isEmpty()) {
            return Flush.sample(Map.of());
        }
        NodeProbe probe = new NodeProbe(run.runner(), run.clock());
        Map<Target, Reading<NodeFacts>> facts =
                run.nodes(Target.listOf(plan.cluster(), nodes)).read(probe::read);
        Map<Target, List<VPoolAccess>> pools = Flush.accessesByNode(
                NodeReadings.answers(facts), cluster.orElseThrow().vpools());
        Map<Target, Reading<VolumeReport>> reports = new TreeMap<>();
        facts.forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<NodeFacts> failed) {
                reports.put(node, new Reading.NotRead<>(failed.why(), failed.result()));
            }
        });
        if (!pools.isEmpty()) {
            Volumes volumes = new Volumes(run.runner());
            String snapshot = LeftoverNames.snapshot(run.id());
            reports.putAll(run.nodes(pools.keySet())
                    .read(node -> request.ask(volumes, node, pools.getOrDefault(node, List.of()), snapshot)));
        }
        return Flush.sample(reports);
    }
}
