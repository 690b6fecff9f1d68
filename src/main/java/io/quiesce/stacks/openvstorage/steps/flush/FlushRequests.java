package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.FlushProgress;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import io.quiesce.steps.support.RunParticipants;
import io.quiesce.steps.support.RunParticipants.Away;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Sends one request of a flush to all nodes of the approved plan that serve a vPool, at the same time. */
@Component
final class FlushRequests {

    /** The beans of the steps of a flush. */
    static final Set<String> STEPS =
            Set.of(Step.beanOf(BeginFlush.class), Step.beanOf(SampleFlush.class), Step.beanOf(DeleteSnapshots.class));

    private final Participants participants;
    private final ShutdownRecords records;
    private final AbsentOwners absentOwners;
    private final FlushResults results;
    private final FlushConsents consents;

    FlushRequests(
            Participants participants,
            ShutdownRecords records,
            AbsentOwners absentOwners,
            FlushResults results,
            FlushConsents consents) {
        this.participants = participants;
        this.records = records;
        this.absentOwners = absentOwners;
        this.results = results;
        this.consents = consents;
    }

    /** The method of {@link Volumes} to call for each node. */
    interface FlushRequest {
        Reading<VolumeReport> ask(Volumes volumes, Target target, List<VPoolAccess> pools, String snapshot);
    }

    /** Makes or polls the snapshots of the first flush. */
    FlushAnswers flush(StepContext context, FlushRequest request) {
        return flush(context, FlushKind.FIRST, request, LeftoverNames.snapshot(context.runId()), idleVolumes(context));
    }

    /** @param isIdle accepts the volumes that nothing writes to; only for these does the snapshot prove a flush */
    FlushAnswers flush(
            StepContext context, FlushKind kind, FlushRequest request, String snapshot, Predicate<String> isIdle) {
        FlushAnswers answers = ask(context, request, snapshot, isIdle);
        FlushProgress progress = records.findByRun(context.runId()).progress();
        Map<String, String> owners = progress.lastOwners(answers.plan());
        // the owners include templates, which must get no row; they are removed because they count as flushed
        Set<String> unseen = FlushPoll.findUnlisted(owners, answers.sample());
        unseen.removeAll(progress.inBackend());
        unseen.addAll(FlushPoll.findUnlisted(answers.plan().owners(), answers.sample()));
        unseen.addAll(progress.unverified().keySet());
        progress.unverified().forEach(owners::putIfAbsent);
        results.record(
                context,
                kind,
                new FlushPoll(snapshot, answers.sample(), answers.plan().disks(), owners, unseen, isIdle));
        return answers;
    }

    /** Returns the nodes, vPools and volumes that the first flush does not wait for. */
    Set<String> findExcused(StepContext context, FlushAnswers answers) {
        ShutdownPlan plan = answers.plan();
        Set<String> absent =
                new TreeSet<>(plan.coversOneNode() ? List.of() : OpenVStorage.storageNodes(context.cluster()));
        Stream.concat(plan.masters().stream(), plan.extras().stream()).forEach(node -> absent.remove(node.node()));
        answers.sample().notRead().keySet().forEach(node -> absent.add(node.node()));
        Map<String, Boolean> away = new HashMap<>();
        if (!plan.leftOut().containsAll(answers.leftOut())) {
            Set<String> lost = participants.forRun(context.runId()).absentFor(Absence.LOST);
            // a node whose flush was skipped is not rebooted, so it loses nothing
            boolean staysOn =
                    ShutdownPreflightResult.findApprovedReboot(context).isPresent();
            absentOwners
                    .judge(context, Target.listOf(plan.cluster(), absent))
                    .forEach((node, state) -> away.put(node, state != Away.MAY_RUN || lost.contains(node) || staysOn));
        }
        return PlannedFlush.excused(
                plan,
                answers.sample(),
                answers.leftOut(),
                away,
                records.findByRun(context.runId()).progress().inBackend());
    }

    /** Closes the results of the flush, and deletes its snapshots. */
    FlushAnswers end(StepContext context) {
        String runId = context.runId();
        Set<String> skipped = new HashSet<>(participants.forRun(runId).exemptFrom(RunPart.FLUSH));
        skipped.addAll(
                context.approvedPlan(ShutdownPreflightResult.class).plan().leftOut());
        results.markDecisions(context, consents.findForced(runId), skipped);
        results.close(context, FlushKind.EARLY);
        results.close(context, FlushKind.FIRST);
        return ask(context, Volumes::deleteSnapshots, LeftoverNames.snapshot(runId), idleVolumes(context));
    }

    private Predicate<String> idleVolumes(StepContext context) {
        boolean hasWriters = records.findByRun(context.runId()).secondFlush() == SecondFlushState.DUE;
        return volume -> !hasWriters;
    }

    private FlushAnswers ask(StepContext context, FlushRequest request, String snapshot, Predicate<String> isIdle) {
        String runId = context.runId();
        ShutdownPlan plan = context.approvedPlan(ShutdownPreflightResult.class).plan();
        Volumes volumes = new Volumes(context.runner());
        Set<String> silent = ConcurrentHashMap.newKeySet();
        VolumeSample sample = PlannedFlush.askNodes(plan, context.fanOut(), (target, pools) -> {
            // a single node must be asked about its planned volumes, or a stopped one would seem to have moved; when
            // all nodes are asked, it shows up as having no owner
            List<String> expected = plan.coversOneNode() ? PlannedFlush.expectedOn(plan, target) : List.of();
            Reading<VolumeReport> reading = request.ask(volumes.expecting(expected), target, pools, snapshot);
            if (reading instanceof Reading.NotRead<VolumeReport> failed && failed.isSilence()) {
                silent.add(target.node());
            }
            return reading;
        });
        records.changeProgress(runId, progress -> progress.updatedWith(plan, sample, isIdle));
        RunParticipants run = participants.forRun(runId);
        return new FlushAnswers(
                plan,
                plan.coversOneNode() ? sample : withoutAbsentVolumes(context, plan, sample, run),
                PlannedFlush.leftOut(plan, sample, run.exemptFrom(RunPart.FLUSH)),
                silent);
    }

    /**
     * Drops the volumes of nodes that are down and need not be waited for. A volume that has failed over to another
     * node stays, and is flushed like any other.
     */
    private VolumeSample withoutAbsentVolumes(
            StepContext context, ShutdownPlan plan, VolumeSample sample, RunParticipants run) {
        Map<String, String> owners =
                records.findByRun(context.runId()).progress().lastOwners(plan);
        Set<String> asked = Stream.concat(plan.masters().stream(), plan.extras().stream())
                .map(NodeToPowerOff::node)
                .collect(Collectors.toSet());
        AbsentVolumes absent = absentOwners.find(context, sample.without(owners.keySet()), asked);
        records.changeProgress(context.runId(), progress -> progress.withUnverified(absent.unverified()));
        return sample.without(absent.keys())
                .without(AbsentVolumes.findOnLostNodes(sample, owners, run.absentFor(Absence.LOST)));
    }
}
