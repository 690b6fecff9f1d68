package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveProof;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.plan.RebootFindings;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveWording;
import io.quiesce.stacks.vxvm.steps.state.MovedGroups;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.PeerPreflight;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Plans the leave of one node. */
@Component
record LeavePlanner(NewPlans plans, HostCheck hosts, NodeChanges changes, UndoneChanges undone) {

    /** What follows the leave. */
    enum Sequel {
        NOTHING,
        POWER_OFF,
        REBOOT
    }

    Outcome run(Run run, PreflightStep step, Sequel sequel) {
        boolean reboots = sequel == Sequel.REBOOT;
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        String node = lock.setting("node");
        LeaveReadings preflight = LeavePreflight.read(run, List.of(node)).getFirst();
        undone.close(run, preflight.readings());
        boolean mayStay = reboots && MovedGroups.stay(lock);
        LeavePlan found =
                LeavePlan.of(cluster, preflight, lock.setting("serviceGroups").equals("switch"));
        PeerPreflight peers = new PeerPreflight(run, preflight.readings(), found.host());
        LeaveRecord earlier = switch (sequel) {
            case NOTHING -> LeaveRecord.EMPTY;
            case POWER_OFF ->
                LeaveRecord.EMPTY.withLeave(isOut(preflight) ? LeaveProgress.OUT : LeaveProgress.NOT_ASKED);
            case REBOOT -> peers.returning(takenEarlier(cluster, preflight), mayStay);
        };
        List<GroupMove> moves = peers.leaving(found, changes.homesElsewhere(cluster.name(), node, ChangeKind.GROUP));
        if (reboots) {
            moves = peers.keep(moves, found.mounts(), found.applications(), move -> mayStay || move.isVisitor());
        }
        if (reboots && preflight.volumeUsage() instanceof Reading.Read<VolumeUsage> usage) {
            moves = peers.foreseeing(moves, usage.value());
        }
        LeavePlan plan = found.withMoves(moves);
        List<String> answering = Stream.concat(Stream.of(preflight.leaving()), preflight.others().values().stream())
                .flatMap(reading -> reading.asOptional().stream())
                .map(Member::node)
                .toList();
        boolean hasLeft = earlier.leave() == LeaveProgress.OUT;
        List<Finding> ofStack = new ArrayList<>(
                switch (sequel) {
                    case NOTHING -> LeaveFindings.find(cluster, preflight, plan);
                    case POWER_OFF -> RebootFindings.ofStop(cluster, preflight, plan, hasLeft);
                    case REBOOT -> RebootFindings.find(cluster, preflight, plan, hasLeft);
                });
        ofStack.addAll(peers.findings());
        if (mayStay && plan.actor() == Actor.VCS) {
            ofStack.add(Finding.informs(node, VcsCode.GROUPS_STAY));
        }
        List<String> applications = Stream.concat(plan.applications().stream(), earlier.applications().stream())
                .distinct()
                .toList();
        Map<String, String> lines = new TreeMap<>(Applications.lines(
                cluster, applications, one -> reboots ? one.halt() + "\n" + one.start() : one.halt()));
        lines.putAll(peers.commandLines());
        List<Finding> findings =
                hosts.addTo(ofStack, run, answering, List.of(plan.target().node()), lines);
        LeavePreflightResult preflightResult =
                new LeavePreflightResult(plan, findings, reboots, earlier, sequel == Sequel.POWER_OFF);
        ShownPlan shown = plans.save(
                run.id(),
                preflightResult,
                step,
                LeaveWording.view(lock, run.cluster(), preflightResult, preflight.volumeUsage()));
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    /**
     * Returns what earlier runs have stopped or moved on the node and not restored. The record's progress is
     * {@code OUT} only if the node is still out. A node that has rejoined by itself must leave again.
     */
    private LeaveRecord takenEarlier(Cluster cluster, LeaveReadings preflight) {
        LeaveRecord taken = changes.findPending(cluster.name(), preflight.node())
                .map(DatedLeaveRecord::record)
                .orElse(LeaveRecord.EMPTY);
        return taken.withLeave(taken.isPastReturn() && isOut(preflight) ? LeaveProgress.OUT : LeaveProgress.NOT_ASKED);
    }

    private static boolean isOut(LeaveReadings preflight) {
        return LeaveProof.isOut(preflight.leaving().map(Member::membership)).orElse(false);
    }
}
