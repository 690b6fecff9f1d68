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
import io.quiesce.run.step.StepContext;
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
    public void close(StepContext context, Map<String, Reading<Member>> readings) {
        Layout layout = Member.layoutOf(Member.joinedAmong(readings).values());
        for (Member member : Member.answeredAmong(readings).values()) {
            Target node = new Target(context.cluster().name(), member.node());
            close(context, node, APPLICATION, name -> runsOrIsGone(context, node, name));
            member.vcs()
                    .ifPresent(vcs -> close(
                            context, node, GROUP, label -> isBackOrGone(vcs, moveOf(node, label), member.host())));
            if (member.membership().isMember()
                    && member.membership().isQuiet()
                    && member.cvmGroup()
                            .filter(cvm -> cvm.isMoving(member.host()))
                            .isEmpty()) {
                close(context, node, MIRRORS, any -> areMirrorsCurrent(node, layout));
                close(context, node, MEMBERSHIP, any -> true);
                closeMounts(context, node, member.host());
            }
        }
    }

    private void close(StepContext context, Target node, ChangeKind kind, Predicate<String> isUndone) {
        changes.names(node.cluster(), node.node(), kind).stream()
                .filter(isUndone)
                .forEach(name -> changes.close(context, node.node(), kind, name));
    }

    private static boolean runsOrIsGone(StepContext context, Target node, String name) {
        return context.cluster().applications().stream()
                .filter(application -> application.name().equals(name) && application.mayRunOn(node.node()))
                .allMatch(application -> new Applications(context.runner())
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

    private void closeMounts(StepContext context, Target node, String host) {
        if (Stream.of(MOUNT, PRIMARY)
                .allMatch(
                        kind -> changes.names(node.cluster(), node.node(), kind).isEmpty())) {
            return;
        }
        new ClusterMembers(context).readVolumeUsage(node).asOptional().ifPresent(seen -> {
            close(context, node, MOUNT, point -> seen.mountAt(point).isPresent());
            close(
                    context,
                    node,
                    PRIMARY,
                    point -> seen.mountAt(point)
                            .filter(mount -> mount.primary().equals(host))
                            .isPresent());
        });
    }
}
