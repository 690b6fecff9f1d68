package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host's current boot: its ids, its kernel and the state of its init system.
 *
 * @param machineId empty if the host has none
 * @param id the kernel's id of this boot; empty if the system has none
 * @param state the output of {@code systemctl is-system-running} or of {@code runlevel}; may be empty
 * @param jobs the units that systemd is busy with, while it starts or stops the system
 * @param lacks the missing prerequisites for rebooting the host
 */
@Sends(value = "uname -r", source = "coreutils 9.1, uname(1)", seen = "9.1")
@Sends(value = "systemctl is-system-running, list-units, list-jobs", source = "systemd 252, systemctl(1)")
@Sends(value = "id -u", source = "POSIX", seen = "9.1")
@Sends(value = "busctl call … CanReboot, CanPowerOff", source = "systemd 252, org.freedesktop.login1(5)")
@Sends(value = "runlevel, initctl status rc", source = "Upstart 1.12, runlevel(8), initctl(8)")
public record Boot(
        String name,
        String machineId,
        String id,
        String kernel,
        String state,
        List<String> failedUnits,
        List<String> jobs,
        Set<Lack> lacks) {

    /** A reason why a reboot would fail. */
    public enum Lack {
        /** It has neither shutdown nor systemctl. */
        PROGRAM,
        /** Commands do not run as root, and logind does not let their user reboot. */
        PRIVILEGE
    }

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final String END = "end of boot";
    private static final int LINES = 6;
    // Upstart sets the runlevel first, and then runs the System V scripts in its job rc
    private static final String SCRIPT = ExpectedMachine.READ_ID
            + ExpectedMachine.READ_BOOT_ID
            + """
            init=$(systemctl is-system-running 2>/dev/null)
            case $init in ''|offline)
                case $(initctl status rc 2>/dev/null) in *start/*) ;; *) init=$(runlevel 2>/dev/null) ;; esac
            esac
            printf '%s\\n' "$(uname -n)" "$id" "$boot" "$(uname -r)" "$init"
            case $init in
              degraded) units=$(systemctl list-units --failed --plain --no-legend --full) || exit
                printf '%s\\n' "$units" | awk 'NF { print "failed", $1 }' ;;
              initializing|starting|stopping)
                systemctl list-jobs --no-legend --full 2>/dev/null | awk '$4 == "running" { print "job", $2 }' ;;
            esac
            command -v shutdown >/dev/null || command -v systemctl >/dev/null || echo 'lacks PROGRAM'
            """
            + privilegeCheck("CanReboot") + "echo 'end of boot'\n";

    /** The same probe, as a part of a script with {@link Sections}. */
    public static final String SECTION = "boot_state() {\n" + SCRIPT + "} 2>/dev/null\nsection init boot_state\n";

    /** Returns shell lines that print {@code lacks PRIVILEGE} unless they run as root, or this method of logind says yes. */
    static String privilegeCheck(String method) {
        return """
            case $(id -u 2>/dev/null) in 0|'') ;; *)
              [ "$(busctl --timeout=5 call org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager \\
                %s 2>/dev/null)" = 's "yes"' ] || echo 'lacks PRIVILEGE' ;;
            esac
            """.formatted(method);
    }

    public static Reading<Boot> read(Target target, CommandRunner runner) {
        return Reading.of(
                runner.run(
                        target,
                        Command.readOnly("which-boot", SCRIPT, DEADLINE)
                                .describedAs("Check the boot and the init system")),
                Boot::parse);
    }

    /** Returns empty if the script had no {@link #SECTION}. */
    public static Optional<Reading<Boot>> of(Sections sections) {
        return sections.find("init")
                .map(section -> parse(new Exited(section.code(), Output.of(section.text()), Output.EMPTY)));
    }

    private static Reading<Boot> parse(Exited exited) {
        List<String> lines = exited.out().lines().stream().map(String::strip).toList();
        if (lines.size() < LINES || !lines.getLast().equals(END)) {
            return new Reading.NotRead<>("its output is incomplete, " + Reading.endingText(exited), exited);
        }
        List<String> rest = lines.subList(LINES - 1, lines.size());
        Set<Lack> lacks = Stream.of(Lack.values())
                .filter(lack -> rest.contains("lacks " + lack))
                .collect(Collectors.toSet());
        return new Reading.Read<>(new Boot(
                lines.get(0),
                lines.get(1),
                lines.get(2),
                lines.get(3),
                lines.get(4),
                valuesOf("failed ", rest),
                valuesOf("job ", rest),
                lacks));
    }

    private static List<String> valuesOf(String prefix, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    /** Whether the init system says that it has started everything, and is not shutting down. */
    public boolean isFinished() {
        return state.matches("running|degraded|\\S [2-5]");
    }

    public boolean isStopping() {
        return state.matches("stopping|\\S [06]");
    }
}
