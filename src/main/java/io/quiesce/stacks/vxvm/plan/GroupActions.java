package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.vcs.GroupCommand;
import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists requests to VCS as rows of a plan.
 *
 * @param node the node that leaves or returns, on which the requests are sent
 * @param applications the inventory's applications, whose commands the rows show; may be empty
 */
public record GroupActions(String node, List<Application> applications) {

    /** Returns the row of the request, after those for the applications and the drain that must precede it. */
    public Stream<PlannedAction> forRequest(GroupRequest request) {
        GroupMove move = request.move();
        List<PlannedAction> rows = new ArrayList<>();
        boolean stops = request.stopsForReturn()
                || request.kind() == GroupRequest.Kind.SWITCH_BACK
                || (request.takesAway() && !move.leavesNode());
        boolean isFirst = request.program()
                .equals(move.stopsPrograms() ? move.contents().programs().get(0) : "");
        String where = request.planned().system().equals(request.host())
                ? ""
                : " on " + request.planned().system();
        if (stops && isFirst && move.stopsPrograms()) {
            rows.add(LeaveActions.waiting(
                    node, "wait until only service groups use the file systems of " + move.group() + where));
        }
        if (stops && isFirst) {
            move.contents().applications().forEach(one -> rows.add(row("stop", one, Application::halt)));
        }
        if (move.stopsPrograms() && request.planned().verb() == GroupCommand.Verb.OFFLINE) {
            rows.add(LeaveActions.waiting(node, "wait until nothing uses the file systems of " + move.group() + where));
        }
        rows.add(new PlannedAction(node, request.description())
                .withCommand(() -> request.planned().line()));
        return rows.stream();
    }

    public Stream<PlannedAction> restarts(List<PeerApplication> stopped) {
        return stopped.stream().map(one -> row("start", one, Application::start));
    }

    private PlannedAction row(String verb, PeerApplication one, Function<Application, String> line) {
        PlannedAction action = new PlannedAction(one.node(), "%s %s on %s".formatted(verb, one.name(), one.node()));
        return LeaveActions.withLine(action, one.name(), applications, line);
    }
}
