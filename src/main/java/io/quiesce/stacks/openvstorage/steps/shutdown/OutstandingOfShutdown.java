package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Caution;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.record.transcript.Sample;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.steps.flush.FlushValidity;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.drain.Drains;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.support.StoredAbsences;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Gathers the stored facts of a run to compute its outstanding items at the end. */
@Component
public final class OutstandingOfShutdown {

    private final NewPlans plans;
    private final ShutdownRecords records;
    private final Memos memos;
    private final Transcript transcript;
    private final Cautions cautions;
    private final NodeReboots reboots;
    private final Plans stored;
    private final StoredAbsences participants;

    OutstandingOfShutdown(
            NewPlans plans,
            ShutdownRecords records,
            Memos memos,
            Transcript transcript,
            Cautions cautions,
            NodeReboots reboots,
            Plans stored,
            StoredAbsences participants) {
        this.plans = plans;
        this.records = records;
        this.memos = memos;
        this.transcript = transcript;
        this.cautions = cautions;
        this.reboots = reboots;
        this.stored = stored;
        this.participants = participants;
    }

    public List<OutstandingItem> findByRun(String runId) {
        List<OutstandingItem> outstandingItems = new ArrayList<>();
        plan(runId).ifPresent(plan -> outstandingItems.addAll(findForPlan(runId, plan)));
        OutstandingItem.of(
                        OutstandingKind.PROBE_FILES,
                        memos.forRun(runId).get(HealthRecord.MEMO).probed())
                .ifPresent(outstandingItems::add);
        return outstandingItems;
    }

    /** Returns the nodes with guests or volumes, until a flush has brought all writes into the backend. */
    public Set<String> notYetFlushed(String runId) {
        return stored.find(runId)
                .filter(plan -> Step.beanOf(SurveyEnvironment.class).equals(plan.survey()))
                .map(plan -> FlushValidity.nodesWithDataAtStake(
                        plan.document().stackPlan(ShutdownPreflightResult.class).plan(),
                        records.findByRun(runId),
                        transcript.forRun(runId).samples(SampleFlush.DRAIN)))
                .orElse(Set.of());
    }

    private List<OutstandingItem> findForPlan(String runId, ShutdownPlan plan) {
        Optional<Sample> last = lastSample(runId);
        List<OutstandingItem> outstandingItems = atEnd(runId, plan)
                .all(isAnyNodeOff(runId), last, last.map(Drains::read).orElse(List.of()));
        Optional<OutstandingItem> unverified = OutstandingItem.of(
                OutstandingKind.UNVERIFIED,
                unverified(runId, plan).stream()
                        .flatMap(data -> data.disks().stream())
                        .toList());
        return Stream.concat(outstandingItems.stream(), unverified.stream()).toList();
    }

    /**
     * Returns the data that a shutdown on battery has skipped under the policy {@code go-on}. Its nodes were down
     * already, so it counts even if this run has powered off no node.
     */
    private List<UnflushedWrites> unverified(String runId, ShutdownPlan plan) {
        return UnflushedWrites.byNode(
                records.findByRun(runId)
                        .progress()
                        .allUnverified(plan, participants.forRun(runId).absentFor(Absence.LOST)),
                plan.disks());
    }

    /**
     * Whether the run has asked a node to power off or reboot. A reboot counts only until the node is back and can
     * upload its data again.
     */
    private boolean isAnyNodeOff(String runId) {
        return !transcript.forRun(runId).powerOffRequests().isEmpty()
                || reboots.findByRuns(List.of(runId)).stream()
                        .anyMatch(reboot -> reboot.requestedAt() != null && !reboot.isOver());
    }

    private Optional<Sample> lastSample(String runId) {
        return transcript.forRun(runId).samples(SampleFlush.DRAIN).stream().reduce((earlier, later) -> later);
    }

    private OutstandingAtEnd atEnd(String runId, ShutdownPlan plan) {
        Participants taking = participants.forRun(runId);
        Set<String> notDeleted = taking.absentFor(Absence.SKIPPED_AT_SNAPSHOT_DELETION);
        Set<String> lost = taking.absentFor(Absence.LOST);
        plan.pools().stream()
                .filter(pool -> lost.contains(pool.node()))
                .flatMap(PlannedFlush::volumeKeys)
                .forEach(notDeleted::add);
        return new OutstandingAtEnd(
                plan, records.findByRun(runId), taking.absentFor(Absence.SKIPPED_AT_FLUSH), notDeleted);
    }

    /** Returns what the run left unflushed or unverified on nodes that are off. */
    private List<UnflushedWrites> unflushed(String runId) {
        Optional<Sample> last = lastSample(runId);
        Map<String, UnflushedWrites> byNode = new TreeMap<>();
        plan(runId).ifPresent(plan -> {
            unverified(runId, plan).forEach(data -> byNode.put(data.node(), data));
            if (isAnyNodeOff(runId)) {
                atEnd(runId, plan)
                        .unflushedByNode(last, last.map(Drains::read).orElse(List.of()))
                        .forEach(data -> byNode.merge(data.node(), data, UnflushedWrites::mergedWith));
            }
        });
        return List.copyOf(byNode.values());
    }

    /** Warns of the data that the run left unflushed. A complete flush of a node ends the earlier warnings about it. */
    public void keepCautions(String runId) {
        Optional<ShutdownPlan> plan = plan(runId);
        if (plan.isEmpty()) {
            return;
        }
        String cluster = plan.get().cluster();
        List<UnflushedWrites> unflushed = unflushed(runId);
        lastSample(runId)
                .filter(any -> unflushed.isEmpty()
                        && isAnyNodeOff(runId)
                        && !plan.get().pools().isEmpty())
                .ifPresent(flush -> {
                    Stream<String> nodes = plan.get().pools().stream().map(PoolToFlush::node);
                    (plan.get().coversOneNode() ? nodes : Stream.concat(nodes, Stream.of("")))
                            .forEach(node -> cautions.clear(cluster, node, UnflushedWrites.TOPIC, flush.at()));
                });
        unflushed.forEach(data ->
                cautions.save(runId, Caution.warning(cluster, data.node(), UnflushedWrites.TOPIC, data.warning())));
    }

    /**
     * Returns the data that earlier runs left unflushed, and that nobody has seen in the backend since.
     *
     * @param toUndo the run that the restart undoes; one from before V38 has no stored warning
     */
    public List<UnflushedWrites> stillUnflushed(String cluster, Optional<String> toUndo) {
        Map<String, UnflushedWrites> byNode = new TreeMap<>();
        toUndo.filter(earlier -> cautions.findByRun(earlier).isEmpty())
                .ifPresent(earlier -> unflushed(earlier).forEach(data -> byNode.put(data.node(), data)));
        for (String earlier : cautions.findRunsWithWarning(cluster, UnflushedWrites.TOPIC)) {
            List<String> open = cautions.findByRun(earlier).stream()
                    .filter(Caution::stillHolds)
                    .map(Caution::node)
                    .toList();
            unflushed(earlier).stream()
                    .filter(data -> open.contains(data.node()))
                    .forEach(data -> byNode.merge(data.node(), data, UnflushedWrites::mergedWith));
        }
        return List.copyOf(byNode.values());
    }

    /** Returns the recorded virtual machines that run on no node now. Omits those of nodes in an unknown state. */
    public List<String> machinesOff(Run run, Map<String, NodePresence> nodes) {
        ShutdownRecord record = ShutdownMemo.read(run);
        Optional<ShutdownPlan> plan = plan(run.id());
        if (plan.isEmpty() || record.machines().isEmpty()) {
            return List.of();
        }
        RunningGuests now = RunningGuests.read(plan.get(), node -> nodes.get(node) != NodePresence.UP, run);
        Set<String> running = now.asPlanned().stream().map(MachineToStop::name).collect(Collectors.toSet());
        Set<String> silent = now.notRead().keySet().stream().map(Target::node).collect(Collectors.toSet());
        nodes.forEach((node, presence) -> {
            if (presence == NodePresence.UNKNOWN) {
                silent.add(node);
            }
        });
        return record.machines().stream()
                .filter(machine -> !running.contains(machine.name()) && !silent.contains(machine.node()))
                .map(MachineToStop::name)
                .toList();
    }

    /** Empty for a run that has stopped nothing: its plan is of another kind, or it has none. */
    private Optional<ShutdownPlan> plan(String runId) {
        return records.findByRun(runId).equals(ShutdownRecord.EMPTY)
                ? Optional.empty()
                : plans.findLatest(runId, ShutdownPreflightResult.class).map(ShutdownPreflightResult::plan);
    }
}
