package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;

/**
 * Shuts a node down from its own shell, after checking that its machine id is the expected one.
 *
 * <p>The shutdown is delayed and detached, so that the answer arrives before the connection drops. An accepted request
 * does not prove that the node went off; only {@link io.quiesce.core.command.NodePresence} does.
 */
@Sends(value = "shutdown -h now", source = "systemd 252, shutdown(8); Upstart 1.12, shutdown(8)", seen = "252")
public final class PowerOff {

    /** Shell lines that print nothing if the login may shut the host down. They change nothing. */
    public static final String PRIVILEGE_CHECK = Boot.privilegeCheck("CanPowerOff");

    public static final String LINE = "shutdown -h now";

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final int WRONG_NODE = 77;

    private final CommandRunner runner;

    public PowerOff(CommandRunner runner) {
        this.runner = runner;
    }

    /** The host's answer to the shutdown request. */
    public sealed interface PowerOffAnswer {
        /** The node will go down in a moment. */
        record Requested() implements PowerOffAnswer {}

        /**
         * Another machine answered at this address; nothing was done.
         *
         * @param machineId the id of that machine; empty if it reported none
         */
        record WrongNode(String machineId) implements PowerOffAnswer {}

        /** A package manager or an inhibitor has kept the node on. */
        record Blocked() implements PowerOffAnswer {}
    }

    /**
     * Asks a node to shut down. A repeated change with the same id is not started again.
     *
     * @param expectedMachineId the node's machine id when the plan was made; never blank
     */
    public Reading<PowerOffAnswer> request(Target target, String expectedMachineId) {
        Command command = Command.lastChange("power-off", script(expectedMachineId), DEADLINE)
                .wrapping(LINE)
                .describedAs("Shut down the host");
        CommandResult result = runner.run(target, command);
        if (result instanceof Exited exited && !exited.ok()) {
            // otherwise a retry would replay this failure instead of running the command again
            runner.forget(target, command.id());
        }
        return Reading.of(result, exited -> {
            if (exited.code() == WRONG_NODE) {
                String output = exited.out().text().strip();
                return new Reading.Read<>(new PowerOffAnswer.WrongNode(output.replaceFirst("^wrong node:\\s*", "")));
            }
            if (BlockerProbe.wasBlocked(exited)) {
                return new Reading.Read<>(new PowerOffAnswer.Blocked());
            }
            if (exited.ok()) {
                return new Reading.Read<>(new PowerOffAnswer.Requested());
            }
            return new Reading.NotRead<>("the shutdown was refused: " + Reading.endingText(exited), exited);
        });
    }

    static String script(String expectedMachineId) {
        if (expectedMachineId.isBlank()) {
            throw new IllegalArgumentException("a node without a machine id is not switched off");
        }
        return ExpectedMachine.READ_ID
                + """
                if [ "$id" != %s ]; then printf 'wrong node: %%s\n' "$id"; exit %d; fi
                sleep 1
                %sshutdown -h now
                """.formatted(CommandLine.quote(expectedMachineId), WRONG_NODE, BlockerProbe.GUARD);
    }

    /** Whether a request that was not answered may have reached the node all the same. */
    public static boolean mayHaveArrived(CommandResult result) {
        return result instanceof CommandResult.ConnectionLost || result instanceof CommandResult.TimedOut;
    }
}
