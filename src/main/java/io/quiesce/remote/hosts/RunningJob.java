package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;

/** Asks a node whether a change still runs there. Any run may ask, because the probe neither starts nor collects it. */
@Sends(value = "ps axeww", source = "ps(1) of procps")
public final class RunningJob {

    /**
     * An exit code proves the end, even if the change has left a daemon behind. Without one, a process that carries the
     * change's mark decides, so a reboot ends it too. The mark is split in two, or awk would find itself.
     */
    private static final String PROBE =
            """
            if [ -s "%s$job/rc" ]; then echo ended; else
            { ps axeww -o stat=,command= || echo unknown; } | JOB=$job awk '
            $0 == "unknown" { failed = 1 }
            $1 !~ /^Z/ && index($0 " ", "QUIESCE" "_COMMAND=" ENVIRON["JOB"] " ") { found = 1 }
            END { if (found) print "running"; else if (failed) exit 1; else print "ended" }'; fi"""
                    .formatted(Command.JOB_FOLDER);

    private RunningJob() {}

    /** @param id the full id of the change */
    public static Reading<Boolean> runs(Target target, String id, CommandRunner runner) {
        String line = "job=%s\n%s".formatted(CommandLine.quote(id), PROBE);
        return Reading.of(runner.run(target, Command.read("still-runs", line, Duration.ofSeconds(30))), exited -> {
            String answer = exited.ok() ? exited.out().text().strip() : "";
            return answer.equals("running") || answer.equals("ended")
                    ? new Reading.Read<>(answer.equals("running"))
                    : new Reading.NotRead<>(Reading.endingText(exited), exited);
        });
    }
}
