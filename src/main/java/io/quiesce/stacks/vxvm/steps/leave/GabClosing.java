package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.List;
import java.util.Set;

/**
 * The next action in closing the GAB ports of a node. CVM's ports close with its leave. Then VCS is stopped, and then
 * CFS.
 */
sealed interface GabClosing {

    /** The node is not out of its cluster, so nothing may be stopped. */
    record NotOut() implements GabClosing {}

    /** CVM or VCS is closing its ports already, or VCS does not answer. */
    record Wait() implements GabClosing {}

    /** Stopping VCS would stop these groups, which no plan has shown. */
    record GroupsNotOffline(List<String> groups) implements GabClosing {}

    /** VCS would refuse to stop, or would wait for an answer at a prompt. */
    record StopNotAllowed(String engineShutdown) implements GabClosing {}

    record StopVcs() implements GabClosing {}

    record StopCfs() implements GabClosing {}

    record Closed() implements GabClosing {}

    static GabClosing next(Member node) {
        List<String> open = GabPortCheck.openPorts(node);
        if (node.membership().state() != MembershipState.OUT) {
            return new NotOut();
        }
        if (!Set.of("f", "h").containsAll(open)) {
            return new Wait();
        }
        if (open.contains("h")) {
            return node.vcs()
                    .filter(vcs -> "RUNNING".equals(vcs.systems().get(node.host())))
                    .map(vcs -> ofRunning(vcs, node.host()))
                    .orElseGet(Wait::new);
        }
        return open.isEmpty() ? new Closed() : new StopCfs();
    }

    private static GabClosing ofRunning(Vcs vcs, String host) {
        List<String> groups = vcs.groups().stream()
                .filter(group -> group.mayRunOn(host) && !group.isOffline(host))
                .map(ServiceGroup::name)
                .sorted()
                .toList();
        if (!groups.isEmpty()) {
            return new GroupsNotOffline(groups);
        }
        return vcs.allowsLocalStop() ? new StopVcs() : new StopNotAllowed(vcs.engineShutdown());
    }
}
