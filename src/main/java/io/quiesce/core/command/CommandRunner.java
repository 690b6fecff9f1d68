package io.quiesce.core.command;

import java.util.function.BiFunction;

/**
 * Runs command lines on nodes. Thread-safe. {@link #run} blocks until the command finishes, its deadline passes or the
 * connection breaks. Failures of a node or the network are returned as results, never thrown.
 *
 * <p>A step gets its runner from its context:
 *
 * <pre>{@code
 * Command command = Command.readOnly("kernel", CommandLine.build("uname", "-r"), Duration.ofSeconds(10));
 * CommandResult result = context.runner().run(new Target("lab", "node1"), command);
 * String message = result instanceof CommandResult.Exited exited && exited.ok()
 *         ? "kernel " + exited.out().text().strip()
 *         : "kernel unknown: " + Reading.endingText(result);
 * }</pre>
 *
 * <p>An interrupt of the calling thread ends the wait: a read-only command is killed on its node, and a change keeps
 * running. If the node does not answer promptly, the kill continues in the background. The interrupt flag is restored.
 */
public interface CommandRunner {

    /**
     * Runs a command on a node. A change whose id ran before does not start again until {@link #forget} is called. The
     * call returns or awaits the earlier job's result instead. Nothing is sent to a node that is not in the inventory.
     */
    CommandResult run(Target target, Command command);

    /**
     * Allows the removal of a job's files from its node, once the caller has stored the outcome. The call is cheap and
     * does not contact the node. The files are removed with a later change, by {@link #stop}, or in the background.
     * Afterwards the same id starts a new job, so this also frees the id of a job that was lost with its node.
     */
    void forget(Target target, String id);

    /**
     * Ends the commands whose id begins with {@code idPrefix} and that are still running, first with TERM and then with
     * KILL. This includes their processes that left the process group or session, unless {@link
     * CommandLine#leavingDaemon} started them. What a finished command left running, such as a daemon, is spared. A
     * process that has both cleared its environment and outlived its parent cannot be found. If no process remains, the
     * files of all these commands are removed from the node.
     *
     * @return {@code Exited(0)} with the number of remaining processes as the last line of output, or the reason why
     *     the node could not be asked
     * @throws IllegalArgumentException if no id can begin with the prefix, or if it is empty; empty never means "all"
     */
    CommandResult stop(Target target, String idPrefix);

    /** Returns a runner that hands its commands to the function, and everything else to this runner. */
    default CommandRunner sendingThrough(BiFunction<Target, Command, CommandResult> send) {
        return new ForwardingRunner(this, send, probeTimeouts());
    }

    /** The timeouts for the probes that use this runner. The runner of a step has the configured ones. */
    default ProbeTimeouts probeTimeouts() {
        return ProbeTimeouts.DEFAULTS;
    }

    default CommandRunner withProbeTimeouts(ProbeTimeouts timeouts) {
        return new ForwardingRunner(this, this::run, timeouts);
    }

    /** Like {@link #run}, with the deadline {@linkplain ProbeTimeouts#scale scaled}. A timeout names the setting. */
    default CommandResult runProbe(Target target, Command probe) {
        return ProbeTimeouts.withSetting(
                run(target, probe.withDeadline(probeTimeouts().scale(probe.deadline()))));
    }
}
