package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.step.StepContext;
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
    private final Waits waits;
    private final FlushResults results;

    FlushAfterRestart(Cautions cautions, OutstandingItems outstandingItems, Waits waits, FlushResults results) {
        this.cautions = cautions;
        this.outstandingItems = outstandingItems;
        this.waits = waits;
        this.results = results;
    }

    /**
     * Makes or polls the snapshots. When the wait is over, deletes them and saves a warning or an all-clear for each
     * node.
     *
     * @return the reason for each node whose data has not arrived; an empty optional if the caller should poll again
     */
    public Optional<Map<String, String>> verify(StepContext context, RestartPlan plan) {
        if (plan.toVerify().isEmpty()) {
            return Optional.of(Map.of());
        }
        // stored first, so that the clean-up after an abort finds the snapshots
        outstandingItems.save(
                context.runId(),
                OutstandingKind.SNAPSHOTS,
                plan.toVerify().stream().flatMap(data -> data.disks().stream()).toList());
        VolumeSample sample = ask(context, plan, Volumes::snapshotAndPoll);
        results.record(
                context,
                FlushKind.AFTER_RESTART,
                FlushPoll.ofRestart(LeftoverNames.snapshot(context.runId()), plan.toVerify(), sample));
        List<String> uploading = context.waited().compareTo(TIMEOUT) >= 0
                ? List.of()
                : plan.toVerify().stream()
                        .filter(data -> FlushProof.isUploading(data, sample))
                        .map(data -> "Not in the backend yet: " + data.description())
                        .toList();
        waits.show(context, "uploads", uploading);
        if (!uploading.isEmpty()) {
            return Optional.empty();
        }
        results.close(context, FlushKind.AFTER_RESTART);
        removeSnapshots(context, plan).forEach(context::note);
        Map<String, String> doubts = new TreeMap<>();
        for (UnflushedWrites data : plan.toVerify()) {
            Optional<String> doubt = FlushProof.doubt(data, sample);
            doubt.ifPresent(why -> doubts.put(data.node().isEmpty() ? plan.cluster() : data.node(), why));
            keepStatement(context, plan.cluster(), data, doubt);
        }
        return Optional.of(doubts);
    }

    private void keepStatement(StepContext context, String cluster, UnflushedWrites data, Optional<String> doubt) {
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
            cautions.clear(cluster, data.node(), topic, context.now());
        }
        cautions.save(context.runId(), statement);
        context.note(statement.text());
    }

    boolean mayHaveSnapshots(String runId) {
        return outstandingItems.findByRuns(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .anyMatch(outstandingItem -> outstandingItem.kind() == OutstandingKind.SNAPSHOTS);
    }

    /** Returns a sentence for each place where a snapshot may be left. */
    List<String> removeSnapshots(StepContext context, RestartPlan plan) {
        String snapshot = LeftoverNames.snapshot(context.runId());
        VolumeSample ended = ask(context, plan, Volumes::deleteSnapshots);
        List<String> places = new ArrayList<>();
        ended.notRead().keySet().forEach(node -> places.add(node.node()));
        ended.faults().keySet().forEach(node -> places.add(node.node()));
        ended.volumes().stream()
                .filter(volume -> volume.state().local() && !volume.state().atRest())
                .forEach(volume -> places.add(volume.key()));
        outstandingItems.save(context.runId(), OutstandingKind.SNAPSHOTS, places);
        return places.stream()
                .map(place -> "%s: a snapshot named %s may be left".formatted(place, snapshot))
                .toList();
    }

    private static VolumeSample ask(StepContext context, RestartPlan plan, FlushRequest request) {
        Optional<Cluster> cluster = context.findCluster();
        List<String> nodes = cluster.map(Cluster::nodeNames).orElse(List.of()).stream()
                .filter(node -> !plan.leftAlone().contains(node))
                .filter(node -> plan.toVerify().stream()
                        .anyMatch(data -> data.node().isEmpty() || data.node().equals(node)))
                .toList();
        if (nodes.isEmpty()) {
            return Flush.sample(Map.of());
        }
        NodeProbe probe = new NodeProbe(context.runner(), context.clock());
        Map<Target, Reading<NodeFacts>> facts = context.fanOut()
                .runOnEach(Target.listOf(plan.cluster(), nodes), node -> Reading.readable(() -> probe.read(node)));
        Map<Target, List<VPoolAccess>> pools = Flush.accessesByNode(
                NodeReadings.answers(facts), cluster.orElseThrow().vpools());
        Map<Target, Reading<VolumeReport>> reports = new TreeMap<>();
        facts.forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<NodeFacts> failed) {
                reports.put(node, new Reading.NotRead<>(failed.why(), failed.result()));
            }
        });
        if (!pools.isEmpty()) {
            Volumes volumes = new Volumes(context.runner());
            String snapshot = LeftoverNames.snapshot(context.runId());
            reports.putAll(context.fanOut()
                    .runOnEach(
                            pools.keySet(),
                            node -> Reading.readable(
                                    () -> request.ask(volumes, node, pools.getOrDefault(node, List.of()), snapshot))));
        }
        return Flush.sample(reports);
    }
}
