package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.APPLICATION;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.GROUP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MEMBERSHIP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MIRRORS;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MOUNT;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.PRIMARY;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.Layout;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Closes the open changes that the hosts show as undone, whoever undid them. Thread-safe. */
@Component
public final class UndoneChanges {

    private final NodeChanges changes;

    UndoneChanges(NodeChanges changes) {
        this.changes = changes;
    }

    /** @param readings fresh probe results; a node without one keeps its changes */
    public void close(Run run, Map<String, Reading<Member>> readings) {
        Layout layout = Member.layoutOf(Member.joinedAmong(readings).values());
        for (Member member : Member.answeredAmong(readings).values()) {
            Target node = new Target(run.cluster().name(), member.node());
            close(run, node, APPLICATION, name -> runsOrIsGone(run, node, name));
            member.vcs()
                    .ifPresent(vcs ->
                            close(run, node, GROUP, label -> isBackOrGone(vcs, moveOf(node, label), member.host())));
            if (member.membership().isMember()
                    && member.membership().isQuiet()
                    && member.cvmGroup()
                            .filter(cvm -> cvm.isMoving(member.host()))
                            .isEmpty()) {
                close(run, node, MIRRORS, any -> areMirrorsCurrent(node, layout));
                close(run, node, MEMBERSHIP, any -> true);
                closeMounts(run, node, member.host());
            }
        }
    }

    private void close(Run run, Target node, ChangeKind kind, Predicate<String> isUndone) {
        changes.names(node.cluster(), node.node(), kind).stream()
                .filter(isUndone)
                .forEach(name -> LeaveChanges.close(run, node.node(), kind, name));
    }

    private static boolean runsOrIsGone(Run run, Target node, String name) {
        return run.cluster().applications().stream()
                .filter(application -> application.name().equals(name) && application.mayRunOn(node.node()))
                .allMatch(application -> new Applications(run.runner())
                        .isRunning(node, application)
                        .asOptional()
                        .orElse(false));
    }

    private GroupMove moveOf(Target node, String label) {
        return changes.findPending(node.cluster(), node.node()).stream()
                .flatMap(pending -> pending.record().groups().stream())
                .filter(move -> move.label().equals(label))
                .findFirst()
                .orElseGet(() -> new GroupMove(label, "", false));
    }

    private static boolean isBackOrGone(Vcs vcs, GroupMove move, String host) {
        return vcs.group(move.group())
                .map(group -> move.isUndone(group, host) || !group.mayRunOn(move.origin(host)))
                .orElse(true);
    }

    private boolean areMirrorsCurrent(Target node, Layout layout) {
        List<String> awaited = changes.findPending(node.cluster(), node.node())
                .map(pending -> pending.record().mirrors())
                .orElse(List.of());
        return !layout.plexes().isEmpty()
                && layout.stalePlexes().stream().noneMatch(plex -> awaited.contains(plex.key()));
    }

    private void closeMounts(Run run, Target node, String host) {
        if (Stream.of(MOUNT, PRIMARY)
                .allMatch(
                        kind -> changes.names(node.cluster(), node.node(), kind).isEmpty())) {
            return;
        }
        new ClusterMembers(run).readVolumeUsage(node).asOptional().ifPresent(seen -> {
            close(run, node, MOUNT, point -> seen.mountAt(point).isPresent());
            close(
                    run,
                    node,
                    PRIMARY,
                    point -> seen.mountAt(point)
                            .filter(mount -> mount.primary().equals(host))
                            .isPresent());
        });
    }
}
