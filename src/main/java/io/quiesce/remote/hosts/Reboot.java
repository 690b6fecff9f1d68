package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Sends;
import java.time.Duration;

/** The command that reboots a node. */
@Sends(value = "shutdown -r now", source = "systemd 252, shutdown(8); Upstart 1.12, shutdown(8)")
@Sends(value = "systemctl reboot", source = "systemd 252, systemctl(1)", seen = "252")
public final class Reboot {

    public static final String LINE = "shutdown -r now";

    private static final String ID = "reboot";

    /** A node that goes down may leave the connection hanging, so the answer is not awaited for long. */
    private static final Duration REQUEST_POLL = Duration.ofSeconds(1);

    private static final int OTHER_BOOT = 77;
    /** Exit codes above this mean that a signal ended the command, as the shutdown itself may do. */
    private static final int KILLED = 128;

    private Reboot() {}

    /**
     * Returns a command that reboots the host only if its machine id and boot id still match, and no {@link Blocker}
     * exists. Repeating it therefore cannot reboot twice, even if the reboot has removed the job directory.
     */
    public static Command request(String machineId, String bootId) {
        if (machineId.isBlank() || bootId.isBlank()) {
            throw new IllegalArgumentException("a node without a machine id and a boot id is not rebooted");
        }
        String script = ExpectedMachine.READ_ID
                + ExpectedMachine.READ_BOOT_ID
                + """
                if [ "$id" != %s ] || [ "$boot" != %s ]; then echo 'another machine or boot' >&2; exit %d; fi
                %sif ! command -v shutdown >/dev/null; then systemctl reboot; exit; fi
                shutdown -r now
                """.formatted(
                        CommandLine.quote(machineId), CommandLine.quote(bootId), OTHER_BOOT, BlockerProbe.GUARD);
        return Command.change(ID, script, REQUEST_POLL).wrapping(LINE).describedAs("Reboot the host");
    }

    /** Whether this is a {@link #request}, or a later poll of one, which carries its full id. */
    public static boolean isRequest(Command command) {
        return command.id().equals(ID) || command.id().endsWith("." + ID);
    }

    /**
     * Whether the node has refused the request. A mismatch of the ids is no refusal: the request came too late, which
     * the next probe will show.
     */
    public static boolean isRefusal(CommandResult result) {
        return result instanceof Exited exited
                && !exited.ok()
                && exited.code() != OTHER_BOOT
                && !BlockerProbe.wasBlocked(exited)
                && exited.code() <= KILLED;
    }
}
