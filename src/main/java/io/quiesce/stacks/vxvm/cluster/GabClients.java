package io.quiesce.stacks.vxvm.cluster;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;

/**
 * Stops the programs that keep GAB ports open on a node that has left. Each command is started once, and the caller
 * checks the result with {@code MemberProbe}. Fencing, GAB and LLT are left to the node's own shutdown.
 */
@Sends(value = "hastop -local -noautodisable", source = "Veritas Cluster Server 5.0, hastop(1M)")
@Sends(value = "fsclustadm cfsdeinit", source = "Veritas InfoScale 7, fsclustadm(1M)")
public record GabClients(CommandRunner runner) {

    /**
     * Without {@code -noautodisable}, groups that may run on this node could not fail over between the others
     * meanwhile.
     */
    public static final String STOP_VCS = "hastop -local -noautodisable";

    public static final String STOP_CFS = "fsclustadm cfsdeinit";

    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Closes port h. Every service group must be offline on the node, or VCS stops it without a failover. */
    public Reading<ChangeReceipt> stopVcs(Target on) {
        return ChangeReceipt.send(
                runner,
                on,
                Command.change("stop-vcs", VeritasPath.prependTo(STOP_VCS), DEADLINE)
                        .describedAs("Stop VCS"));
    }

    /** Closes port f. */
    public Reading<ChangeReceipt> stopCfs(Target on) {
        return ChangeReceipt.send(
                runner,
                on,
                Command.change("stop-cfs", VeritasPath.prependTo(STOP_CFS), DEADLINE)
                        .describedAs("Stop the cluster file system"));
    }
}
