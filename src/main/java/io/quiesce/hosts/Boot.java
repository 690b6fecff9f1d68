package io.quiesce.hosts;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Reading;
import io.quiesce.command.Sends;
import io.quiesce.command.Target;
import java.time.Duration;
import java.util.List;

/**
 * The boot in which a machine answered.
 *
 * @param machineId empty if the machine has none
 * @param id the kernel's id of this boot; empty if the system has none
 * @param isFinished whether the init system says that it has started everything, and is not shutting down
 */
@Sends(value = "uname -r", source = "POSIX")
@Sends(value = "systemctl is-system-running", source = "systemd 252, systemctl(1)")
@Sends(value = "runlevel, initctl status rc", source = "Upstart 1.12, runlevel(8), initctl(8)")
public record Boot(String name, String machineId, String id, String kernel, boolean isFinished) {

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final String END = "end of boot";
    private static final int LINES = 6;
    // Upstart sets the runlevel first, and then runs the System V scripts in its job rc
    private static final String SCRIPT = Identity.READ_ID
            + Identity.READ_BOOT_ID
            + """
            init=$(systemctl is-system-running 2>/dev/null)
            case $init in ''|offline)
                case $(initctl status rc 2>/dev/null) in *start/*) ;; *) init=$(runlevel 2>/dev/null) ;; esac
            esac
            printf '%s\\n' "$(uname -n)" "$id" "$boot" "$(uname -r)" "$init" 'end of boot'
            """;

    public static Reading<Boot> read(Target target, CommandRunner runner) {
        return Reading.of(runner.run(target, Command.read("which-boot", SCRIPT, DEADLINE)), Boot::parse);
    }

    private static Reading<Boot> parse(Exited exited) {
        List<String> lines = exited.out().lines().stream().map(String::strip).toList();
        if (lines.size() != LINES || !lines.get(LINES - 1).equals(END)) {
            return new Reading.NotRead<>("its answer is incomplete, " + Reading.endingText(exited), exited);
        }
        boolean isFinished = lines.get(4).matches("running|degraded|\\S [2-5]");
        return new Reading.Read<>(new Boot(lines.get(0), lines.get(1), lines.get(2), lines.get(3), isFinished));
    }
}
