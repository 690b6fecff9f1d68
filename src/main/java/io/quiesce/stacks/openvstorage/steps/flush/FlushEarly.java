package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.EarlyFlush;
import io.quiesce.stacks.openvstorage.steps.state.FlushProgress;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.vms.GuestsOfPlan;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Flushes on battery while guests are still shutting down. It ignores a node or volume that cannot be flushed, because
 * the regular flush will ask a person about it.
 */
@Described(
        name = "Flush while guests still run",
        text =
                "Makes a snapshot of each volume of the approved plan, so that the battery does not end with nothing flushed. "
                        + "It does not wait, and does not replace the flush after the last guest. Delete snapshots removes these snapshots too.",
        changes = NodeScope.CLUSTER,
        plan = true)
@Component
record FlushEarly(FlushRequests requests) implements Step {

    @Override
    public Outcome run(Run run) {
        RunningGuests now = GuestsOfPlan.read(run);
        if (!now.failed().isEmpty()) {
            return Outcome.done();
        }
        Set<String> running = now.asPlanned().stream().map(MachineToStop::name).collect(Collectors.toSet());
        FlushProgress before = ShutdownMemo.read(run).progress();
        EarlyFlush flush = before.early().orElse(null);
        if (flush == null || flush.isOutdated(running, run.now())) {
            flush = begin(run, flush == null ? 1 : flush.number() + 1, running, now.mayHaveNfsClients());
        }
        requests.flush(
                run,
                FlushKind.EARLY,
                Volumes::snapshotAndPoll,
                LeftoverNames.earlySnapshot(run, flush.number()),
                flush.idle()::contains);
        FlushProgress after = ShutdownMemo.read(run).progress();
        if (after.inBackend().size() > before.inBackend().size()) {
            run.note("Flushed while guests still run: %d of %s."
                    .formatted(
                            after.inBackend().size(),
                            Naming.counted(after.owners().size(), "volume")));
        }
        return Outcome.done();
    }

    private EarlyFlush begin(Run run, int number, Set<String> running, boolean mayHaveNfsClients) {
        Map<Target, List<VPoolAccess>> pools = PlannedFlush.pools(
                run.approvedPlan(ShutdownPreflightResult.class).plan());
        Set<String> lost = run.participants().absentFor(Absence.LOST);
        pools.keySet().removeIf(node -> lost.contains(node.node()));
        Volumes volumes = new Volumes(run.runner());
        Map<Target, Reading<VolumeReport>> listings =
                run.nodes(pools.keySet()).ifAny().read(node -> volumes.list(node, pools.getOrDefault(node, List.of())));
        EarlyFlush flush =
                new EarlyFlush(number, run.now(), running, EarlyFlush.findIdle(listings, running, mayHaveNfsClients));
        ShutdownMemo.change(run, record -> record.withFlushed(true));
        ShutdownMemo.changeProgress(run, progress -> progress.afterWrites(lost).withEarly(flush));
        return flush;
    }
}
