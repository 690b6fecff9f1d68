package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveProof;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.plan.RebootFindings;
import io.quiesce.stacks.vxvm.probes.GroupPrograms;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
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
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.machines.HostCheck;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ShownPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Plans a leave. Reads the membership twice, so that {@link LeaveFindings} can tell whether the cluster is quiet. */
@Component
record LeavePlanner(NewPlans plans, HostCheck hosts, NodeChanges changes, UndoneChanges undone) {

    /** @param reboots whether the plan includes the reboot and the rejoin */
    public Outcome run(Run run, PreflightStep step, boolean reboots) {
        ClusterLock lock = run.lock();
        Cluster cluster = run.cluster();
        String node = lock.setting("node");
        LeaveReadings preflight = probeCluster(run, cluster, node);
        undone.close(run, preflight.readings());
        boolean mayStay = reboots && MovedGroups.stay(lock);
        LeavePlan found =
                LeavePlan.of(cluster, preflight, lock.setting("serviceGroups").equals("switch"));
        PeerPreflight peers = new PeerPreflight(run, preflight.readings(), found.host());
        LeaveRecord earlier = reboots ? peers.returning(takenEarlier(cluster, preflight), mayStay) : LeaveRecord.EMPTY;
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
        List<Finding> ofStack = new ArrayList<>(
                reboots
                        ? RebootFindings.find(cluster, preflight, plan, earlier.leave() == LeaveProgress.OUT)
                        : LeaveFindings.find(cluster, preflight, plan));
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
        LeavePreflightResult preflightResult = new LeavePreflightResult(plan, findings, reboots, earlier);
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
        boolean isOut = taken.isPastReturn()
                && LeaveProof.isOut(preflight.leaving().map(Member::membership)).orElse(false);
        return taken.withLeave(isOut ? LeaveProgress.OUT : LeaveProgress.NOT_ASKED);
    }

    private LeaveReadings probeCluster(Run run, Cluster cluster, String node) {
        Target target = new Target(cluster.name(), node);
        Map<String, Reading<Member>> readings = new TreeMap<>(new ClusterMembers(run).probeAll());
        Reading<VolumeUsage> volumeUsage = new ClusterMembers(run).readVolumeUsage(target);
        Set<String> running = new TreeSet<>();
        Map<String, String> unknown = new TreeMap<>();
        Applications applications = new Applications(run.runner());
        for (Application application : cluster.applications()) {
            Reading<Boolean> runs = applications.isRunning(target, application);
            if (runs instanceof Reading.NotRead<Boolean> failed) {
                unknown.put(application.name(), failed.why());
            } else if (runs.orElseThrow()) {
                running.add(application.name());
            }
        }
        Reading<Member> leaving = Objects.requireNonNull(readings.remove(node));
        List<String> nodes = cluster.nodeNames();
        Map<String, Reading<Membership>> later = new ClusterMembers(run).memberships(cluster.name(), nodes);
        ResourceClaims claims = leaving.asOptional().flatMap(Member::vcs).isPresent()
                ? GroupPrograms.read(run.runner(), target)
                : ResourceClaims.NONE;
        return new LeaveReadings(node, leaving, volumeUsage, readings, later, running, unknown, claims);
    }
}
