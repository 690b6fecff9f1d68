package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import io.quiesce.stacks.vxvm.vcs.GroupRequest.Kind;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Puts the requests for a list of moves in their order. Parents stop before their children and start after them, and the
 * programs of a group stop before its mounts. A group is down only for its own move and for those that it waits for. Pure.
 *
 * @param host the system that leaves or returns
 */
public record GroupSequence(List<GroupMove> moves, String host) {

    /** Returns the requests of a leave before its drain, or those after it. */
    public List<GroupRequest> leaving(boolean afterDrain) {
        List<GroupMove> due =
                moves.stream().filter(move -> move.mounts() == afterDrain).toList();
        List<GroupRequest> starts = childrenFirst()
                .filter(move -> move.restarts() && awaitsMounts(move, false) == afterDrain)
                .map(move -> request(Kind.START, move))
                .toList();
        Stream<GroupRequest> stops = afterPrograms(
                due.stream().filter(move -> !move.isOfCvm()).toList(),
                Kind.STOP_PROGRAM,
                move -> Stream.concat(takingAway(move), starts.stream().filter(start -> awaitsLast(start, move))));
        Stream<GroupRequest> ofCvm =
                due.stream().filter(GroupMove::isOfCvm).flatMap(move -> programStops(Kind.STOP_PROGRAM, move));
        return Stream.of(stops, starts.stream(), ofCvm)
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private static boolean awaitsLast(GroupRequest start, GroupMove move) {
        List<GroupMove> awaited = start.awaited();
        return !awaited.isEmpty() && awaited.getLast().equals(move);
    }

    private Stream<GroupRequest> takingAway(GroupMove move) {
        if (move.switches()) {
            return Stream.of(request(Kind.SWITCH, move));
        }
        return move.to().isEmpty() || move.restarts()
                ? Stream.of(request(Kind.STOP, move))
                : Stream.of(request(Kind.STOP, move), request(Kind.START, move));
    }

    /** Returns the requests that bring back the groups with mounts, or those that then bring back the others. */
    public List<GroupRequest> returning(boolean mounts) {
        List<GroupRequest> all = returningByKind(mounts);
        List<GroupRequest> stops =
                all.stream().filter(GroupRequest::stopsForReturn).toList();
        return all.stream()
                .filter(GroupRequest::putsBack)
                .flatMap(start -> Stream.concat(stopsBefore(start.move(), stops), Stream.of(start)))
                .distinct()
                .toList();
    }

    /** Returns the requests of {@link #returning} with all stops first. Stored plans have hashed them in this order. */
    public List<GroupRequest> returningByKind(boolean mounts) {
        Stream<GroupRequest> stops = afterPrograms(
                moves.stream().filter(move -> stopsForReturn(move, mounts)).toList(),
                Kind.STOP_PROGRAM_FOR_RETURN,
                move -> Stream.of(request(Kind.STOP_FOR_RETURN, move)));
        Stream<GroupRequest> starts = childrenFirst()
                .filter(move -> move.mounts() == mounts && (!move.isOfCvm() || move.stopsPrograms()))
                .map(move -> request(puttingBack(move), move));
        return Stream.concat(stops, starts).toList();
    }

    /** Picks what must stop for this group to return: the group, programs that may hold its volumes, and their parents. */
    private static Stream<GroupRequest> stopsBefore(GroupMove move, List<GroupRequest> stops) {
        boolean unmounts = !move.stays() && !move.to().isEmpty() && (move.mounts() || move.stopsPrograms());
        List<GroupRequest> ofFirst = stops.stream()
                .filter(stop -> unmounts
                        && !stop.program().isEmpty()
                        && stop.move().contents().order() == ProgramOrder.FIRST)
                .toList();
        return stops.stream()
                .filter(stop -> stop.move().equals(move)
                        || stop.awaited().contains(move)
                        || ofFirst.contains(stop)
                        || ofFirst.stream().anyMatch(first -> stop.awaited().contains(first.move())));
    }

    private boolean stopsForReturn(GroupMove move, boolean mounts) {
        if (move.stays() || move.to().isEmpty()) {
            return false;
        }
        return awaitedBy(move, true).isEmpty()
                ? move.leavesNode() && move.stopsPrograms() && move.mounts() == mounts
                : awaitsMounts(move, true) == mounts;
    }

    private Kind puttingBack(GroupMove move) {
        if (move.stays()) {
            return Kind.KEEP;
        }
        List<GroupMove> children = awaitedBy(move, false);
        boolean onlyChildrenStay = move.leavesNode()
                && !move.stopsPrograms()
                && !children.isEmpty()
                && children.stream().allMatch(GroupMove::stays);
        return move.switches() || onlyChildrenStay ? Kind.SWITCH_BACK : Kind.START_AT_ORIGIN;
    }

    /** Lists the requests of each move after those for its programs. Programs that go first are stopped together. */
    private Stream<GroupRequest> afterPrograms(
            List<GroupMove> stopping, Kind ofPrograms, Function<GroupMove, Stream<GroupRequest>> ofGroup) {
        List<GroupMove> first = stopping.stream()
                .filter(move -> move.contents().order() == ProgramOrder.FIRST)
                .toList();
        return stopping.stream()
                .flatMap(move -> {
                    Stream<GroupMove> before = move.mounts() || first.contains(move) ? first.stream() : Stream.empty();
                    return Stream.concat(
                            Stream.concat(before, Stream.of(move)).flatMap(one -> programStops(ofPrograms, one)),
                            ofGroup.apply(move));
                })
                .distinct();
    }

    private Stream<GroupRequest> programStops(Kind kind, GroupMove move) {
        return move.contents().programs().stream().map(program -> request(kind, move, program));
    }

    private GroupRequest request(Kind kind, GroupMove move) {
        return request(kind, move, "");
    }

    private GroupRequest request(Kind kind, GroupMove move, String program) {
        return new GroupRequest(kind, move, program, awaitedBy(move, kind.isOfReturn()), host);
    }

    private Stream<GroupMove> childrenFirst() {
        return IntStream.range(0, moves.size()).mapToObj(index -> moves.get(moves.size() - 1 - index));
    }

    private boolean awaitsMounts(GroupMove move, boolean isReturn) {
        return awaitedBy(move, isReturn).stream().anyMatch(GroupMove::mounts);
    }

    private List<GroupMove> awaitedBy(GroupMove move, boolean isReturn) {
        return moves.stream()
                .filter(other -> other.leavesNode() && move.waitsFor().contains(other.group()))
                .filter(other -> !isReturn || !other.stays())
                .toList();
    }
}
