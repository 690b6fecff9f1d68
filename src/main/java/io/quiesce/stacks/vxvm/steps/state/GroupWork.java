package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.StoppedPrograms;
import io.quiesce.stacks.vxvm.plan.Turns;
import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that a run does to service groups in one direction, out or back. Pure.
 *
 * @param begun the moves that the run has begun
 * @param applications the inventory's applications that the leave stops on its node; none on the way back
 * @param halted those that it has stopped already
 */
public record GroupWork(
        GroupSequence sequence,
        boolean isReturn,
        List<GroupMove> begun,
        List<String> applications,
        List<String> halted) {

    public static GroupWork leaving(LeavePlan plan, LeaveRecord record) {
        return new GroupWork(plan.groupSequence(), false, record.groups(), plan.applications(), record.applications());
    }

    public static GroupWork returning(LeaveRecord record, String host) {
        return new GroupWork(new GroupSequence(record.groups(), host), true, record.groups(), List.of(), List.of());
    }

    String host() {
        return sequence.host();
    }

    /** Returns the requests of the step for the groups with mounts, or of that for the others. */
    public List<GroupRequest> requests(boolean mounts) {
        return isReturn ? sequence.returning(mounts) : sequence.leaving(mounts);
    }

    /** Returns the turn at which this node goes next among several; see {@link Turns}. */
    public int nextTurn(Vcs vcs, boolean mounts) {
        return Turns.next(requests(mounts).stream().filter(request -> !request.isDone(vcs, begun)), GroupRequest::turn);
    }

    /** Whether this node's next request can be sent now, and unmounts nothing. */
    boolean mayGoAhead(Vcs vcs, boolean mounts) {
        return requests(mounts).stream()
                .filter(request -> !request.isDone(vcs, begun))
                .findFirst()
                .filter(request ->
                        !request.program().isEmpty() || request.move().points().isEmpty())
                .flatMap(request -> vcs.group(request.move().group()))
                .filter(group -> group.transitions(host()).isEmpty())
                .isPresent();
    }

    Stream<GroupRequest> pending(Vcs vcs) {
        return Stream.of(true, false)
                .flatMap(mounts -> requests(mounts).stream())
                .filter(request -> !request.isDone(vcs, begun));
    }

    /** Returns what the run is still going to stop on a system. */
    StoppedPrograms stoppedOn(String system, String node, Vcs vcs, ResourceClaims claims) {
        List<String> groups = sequence.moves().stream()
                .filter(move -> move.origin(host()).equals(system) || !move.to().isEmpty())
                .map(GroupMove::group)
                .toList();
        Stream<String> names = system.equals(host())
                ? applications.stream().filter(name -> !halted.contains(name))
                : peerApplications().stream()
                        .filter(one -> one.node().equals(node))
                        .map(PeerApplication::name);
        return StoppedPrograms.of(vcs, system, groups, names.toList(), claims);
    }

    public List<PeerApplication> peerApplications() {
        return sequence.moves().stream()
                .flatMap(move -> move.contents().applications().stream())
                .distinct()
                .toList();
    }

    /** Whether the plan knows nothing of the group's mounts, so that VCS stops its programs and unmounts in one go. */
    boolean stopsInOneGo(String group) {
        return sequence.moves().stream()
                .filter(move -> move.group().equals(group))
                .anyMatch(move -> move.contents().online().isEmpty() || !(move.mounts() || move.stopsPrograms()));
    }
}
