package io.quiesce.remote.ssh;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Builds the request that launches a change as a detached job, and interprets the reply. Sends nothing itself.
 *
 * @param cap how many bytes of each stream are kept. The node keeps up to sixteen times as many on disk
 */
record JobLaunch(Command command, boolean sudo, int cap) {

    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final Duration WAIT_FOR_LONG_CHANGE = Duration.ofMillis(500);
    // a shutdown command waits one second before the host accepts or refuses it
    private static final Duration WAIT_FOR_LAST_CHANGE = Duration.ofMillis(2500);
    // most changes end sooner, and a second round would cost more than this wait
    private static final Duration WAIT_FOR_POLLED_CHANGE = Duration.ofSeconds(5);

    private static final Output WITHHELD = Output.of(
            SecretMask.MASKED
                    + " The output is withheld: the command got a secret that this server does not have, and so cannot mask.\n");

    /** @param forgottenIds the jobs whose directories the launch removes first */
    ExecRequest request(Set<String> forgottenIds) {
        String script = Scripts.launch(command, waitOnNode(), cap, sudo, forgottenIds);
        return new ExecRequest(
                script, command.secrets().inputLine() + command.input(), cap + LaunchReply.RESERVED_BYTES);
    }

    LaunchReply statusOf(Exec exec) {
        return LaunchReply.of(ExecReply.bytes(exec.out()), ExecReply.bytes(exec.err()), cap);
    }

    Duration longestWait() {
        return (command.job().isPolled() ? command.deadline() : waitOnNode()).plus(GRACE);
    }

    private Duration waitOnNode() {
        if (command.job().isPolled()) {
            return command.job().isLaunched()
                    ? Duration.ZERO
                    : Collections.min(List.of(command.deadline(), WAIT_FOR_POLLED_CHANGE));
        }
        return switch (command.kind()) {
            case LAST_ACT -> WAIT_FOR_LAST_CHANGE;
            case LONG_ACT -> WAIT_FOR_LONG_CHANGE;
            default -> command.deadline();
        };
    }

    CommandResult result(LaunchReply status, ExecReply reply) {
        if (status instanceof LaunchReply.LaunchRefused refused) {
            return new NotStarted(
                    Reason.BROKEN, "%s cannot store the command: %s".formatted(reply.endpoint(), refused.why()));
        }
        if (status instanceof LaunchReply.OtherMachine) {
            return new NotStarted(Reason.WRONG_MACHINE, reply.endpoint() + " is another machine, or has rebooted");
        }
        if (status instanceof LaunchReply.JobAbsent && command.job().isLaunched()) {
            String why = "the command was started, but its job directory is gone";
            return new ConnectionLost(reply.endpoint() + ": " + why, Output.EMPTY, Output.EMPTY, true);
        }
        if (status instanceof LaunchReply.JobAbsent) {
            return new NotStarted(Reason.NO_SECRET, command.secrets().missing().orElse("a secret is unavailable"));
        }
        boolean startIsSuccess = command.kind() == Command.Kind.LAST_ACT || command.kind() == Command.Kind.LONG_ACT;
        if (status instanceof LaunchReply.JobRemovedItself
                || (status instanceof LaunchReply.JobLaunched && startIsSuccess)) {
            return new Exited(0, Output.EMPTY, Output.EMPTY);
        }
        if (reply.ending() instanceof ExecEnding.ChannelBroken broken) {
            return unknownEffect(
                    reply, "the connection was lost %s (%s)".formatted(momentOfBreak(status), broken.why()));
        }
        if (reply.isRunning() || status instanceof LaunchReply.JobLaunched) {
            return stillRunning(status, reply);
        }
        if (status instanceof LaunchReply.Lost) {
            String why =
                    "the command was started and ended without an exit code: it was killed or the node was switched off";
            return new ConnectionLost(reply.endpoint() + ": " + why, Output.EMPTY, Output.EMPTY, true);
        }
        if (status instanceof LaunchReply.JobExited ended) {
            return command.secrets().maskable().containsAll(ended.tags())
                    ? new Exited(ended.code(), ended.out(), ended.err())
                    : new Exited(ended.code(), withheld(ended.out()), withheld(ended.err()));
        }
        return resultWithoutStatus(reply);
    }

    private static Output withheld(Output output) {
        return output.bytes() == 0 ? output : WITHHELD;
    }

    private CommandResult resultWithoutStatus(ExecReply reply) {
        Output err = reply.err();
        int code = reply.ending() instanceof ExecEnding.ExitReceived answered ? answered.code() : -1;
        if (sudo && code == 1 && ExecReply.SUDO_PREFIX.matcher(err.text()).lookingAt()) {
            return reply.sudoRefusal(err.text().strip());
        }
        return new ConnectionLost(
                "%s: the node's shell ended with %d and did not say whether it started the command"
                        .formatted(reply.endpoint(), code),
                reply.out(),
                err);
    }

    private static String momentOfBreak(LaunchReply status) {
        return status instanceof LaunchReply.Silent
                ? "after the command was sent, before the node confirmed its start"
                : "after the command was started; it keeps running";
    }

    private static ConnectionLost unknownEffect(ExecReply reply, String why) {
        return new ConnectionLost(reply.endpoint() + ": " + why, Output.EMPTY, Output.EMPTY);
    }

    static TimedOut stillRunning(LaunchReply status, ExecReply reply) {
        boolean isConfirmed = status instanceof LaunchReply.JobLaunched || status instanceof LaunchReply.JobExited;
        return new TimedOut(reply.waited(), Output.EMPTY, Output.EMPTY, -1, "", !isConfirmed);
    }
}
