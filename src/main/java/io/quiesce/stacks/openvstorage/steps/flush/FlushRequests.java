package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.FlushProgress;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.Sighting.Away;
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
record FlushRequests(AbsentOwners absentOwners, FlushResults results) {

    /** The beans of the steps of a flush. */
    static final Set<String> STEPS =
            Set.of(Step.beanOf(BeginFlush.class), Step.beanOf(SampleFlush.class), Step.beanOf(DeleteSnapshots.class));

    /** The method of {@link Volumes} to call for each node. */
    interface FlushRequest {
        Reading<VolumeReport> ask(Volumes volumes, Target target, List<VPoolAccess> pools, String snapshot);
    }

    /** Makes or polls the snapshots of the first flush. */
    FlushAnswers flush(Run run, FlushRequest request) {
        return flush(run, FlushKind.FIRST, request, LeftoverNames.snapshot(run.id()), idleVolumes(run));
    }

    /** @param isIdle accepts the volumes that nothing writes to; only for these does the snapshot prove a flush */
    FlushAnswers flush(Run run, FlushKind kind, FlushRequest request, String snapshot, Predicate<String> isIdle) {
        FlushAnswers answers = ask(run, request, snapshot, isIdle);
        FlushProgress progress = ShutdownMemo.read(run).progress();
        Map<String, String> owners = progress.lastOwners(answers.plan());
        // the owners include templates, which must get no row; they are removed because they count as flushed
        Set<String> unseen = FlushPoll.findUnlisted(owners, answers.sample());
        unseen.removeAll(progress.inBackend());
        unseen.addAll(FlushPoll.findUnlisted(answers.plan().owners(), answers.sample()));
        unseen.addAll(progress.unverified().keySet());
        progress.unverified().forEach(owners::putIfAbsent);
        results.record(
                run,
                kind,
                new FlushPoll(snapshot, answers.sample(), answers.plan().disks(), owners, unseen, isIdle));
        return answers;
    }

    /** Returns the nodes, vPools and volumes that the first flush does not wait for. */
    Set<String> findExcused(Run run, FlushAnswers answers) {
        ShutdownPlan plan = answers.plan();
        Set<String> absent = new TreeSet<>(plan.coversOneNode() ? List.of() : OpenVStorage.storageNodes(run.cluster()));
        Stream.concat(plan.masters().stream(), plan.extras().stream()).forEach(node -> absent.remove(node.node()));
        answers.sample().notRead().keySet().forEach(node -> absent.add(node.node()));
        Map<String, Boolean> away = new HashMap<>();
        if (!plan.leftOut().containsAll(answers.leftOut())) {
            Set<String> lost = run.participants().absentFor(Absence.LOST);
            // a node whose flush was skipped is not rebooted, so it loses nothing
            boolean staysOn = ShutdownPreflightResult.findApprovedReboot(run).isPresent();
            absentOwners
                    .judge(run, Target.listOf(plan.cluster(), absent))
                    .forEach((node, state) -> away.put(node, state != Away.MAY_RUN || lost.contains(node) || staysOn));
        }
        return PlannedFlush.excused(
                plan,
                answers.sample(),
                answers.leftOut(),
                away,
                ShutdownMemo.read(run).progress().inBackend());
    }

    /** Closes the results of the flush, and deletes its snapshots. */
    FlushAnswers end(Run run) {
        Set<String> skipped = new HashSet<>(run.participants().exemptFrom(RunPart.FLUSH));
        skipped.addAll(run.approvedPlan(ShutdownPreflightResult.class).plan().leftOut());
        results.markDecisions(run, FlushConsents.findForced(run), skipped);
        results.close(run, FlushKind.EARLY);
        results.close(run, FlushKind.FIRST);
        return ask(run, Volumes::deleteSnapshots, LeftoverNames.snapshot(run.id()), idleVolumes(run));
    }

    private Predicate<String> idleVolumes(Run run) {
        boolean hasWriters = ShutdownMemo.read(run).secondFlush() == SecondFlushState.DUE;
        return volume -> !hasWriters;
    }

    private FlushAnswers ask(Run run, FlushRequest request, String snapshot, Predicate<String> isIdle) {
        ShutdownPlan plan = run.approvedPlan(ShutdownPreflightResult.class).plan();
        Volumes volumes = new Volumes(run.runner());
        Set<String> silent = ConcurrentHashMap.newKeySet();
        VolumeSample sample = PlannedFlush.askNodes(plan, run, (target, pools) -> {
            // a single node must be asked about its planned volumes, or a stopped one would seem to have moved; when
            // all nodes are asked, it shows up as having no owner
            List<String> expected = plan.coversOneNode() ? PlannedFlush.expectedOn(plan, target) : List.of();
            Reading<VolumeReport> reading = request.ask(volumes.expecting(expected), target, pools, snapshot);
            if (reading instanceof Reading.NotRead<VolumeReport> failed && failed.isSilence()) {
                silent.add(target.node());
            }
            return reading;
        });
        ShutdownMemo.changeProgress(run, progress -> progress.updatedWith(plan, sample, isIdle));
        Participants taking = run.participants();
        return new FlushAnswers(
                plan,
                plan.coversOneNode() ? sample : withoutAbsentVolumes(run, plan, sample, taking),
                PlannedFlush.leftOut(plan, sample, taking.exemptFrom(RunPart.FLUSH)),
                silent);
    }

    /**
     * Drops the volumes of nodes that are down and need not be waited for. A volume that has failed over to another
     * node stays, and is flushed like any other.
     */
    private VolumeSample withoutAbsentVolumes(Run run, ShutdownPlan plan, VolumeSample sample, Participants taking) {
        Map<String, String> owners = ShutdownMemo.read(run).progress().lastOwners(plan);
        Set<String> asked = Stream.concat(plan.masters().stream(), plan.extras().stream())
                .map(NodeToPowerOff::node)
                .collect(Collectors.toSet());
        AbsentVolumes absent = absentOwners.find(run, sample.without(owners.keySet()), asked);
        ShutdownMemo.changeProgress(run, progress -> progress.withUnverified(absent.unverified()));
        return sample.without(absent.keys())
                .without(AbsentVolumes.findOnLostNodes(sample, owners, taking.absentFor(Absence.LOST)));
    }
}
