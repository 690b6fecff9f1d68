package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks a node whether the job of a change still runs. Any run may ask, because the probe neither starts the job nor
 * collects its result.
 */
@Sends(value = "ps axeww", source = "ps(1) of procps")
public final class RunningJob {

    /**
     * A stored exit code proves that the job has ended, even if it left a daemon behind. Otherwise the job runs as long
     * as a process has its id in {@code QUIESCE_COMMAND}, so a reboot ends it too. That name is split in two, or awk
     * would match itself.
     */
    private static final String PROBE = """
            rc="%s$job/rc"; if [ -s "$rc" ]; then read code < "$rc"; echo "ended $code"; else
            { ps axeww -o stat=,command= || echo unknown; } | JOB=$job awk '
            $0 == "unknown" { failed = 1 }
            $1 !~ /^Z/ && index($0 " ", "QUIESCE" "_COMMAND=" ENVIRON["JOB"] " ") { found = 1 }
            END { if (found) print "running"; else if (failed) exit 1; else print "ended" }'; fi""".formatted(Command.JOB_FOLDER);

    private static final Pattern ANSWER = Pattern.compile("(running)|ended(?: (\\d{1,3}))?");

    private RunningJob() {}

    /** @param exitCode empty while the change runs, and if it was killed or has left no trace */
    public record JobState(boolean runs, OptionalInt exitCode) {}

    /** @param id the full id of the change */
    public static Reading<Boolean> isRunning(Target target, String id, CommandRunner runner) {
        return state(target, id, runner).map(JobState::runs);
    }

    public static Reading<JobState> state(Target target, String id, CommandRunner runner) {
        String line = "job=%s\n%s".formatted(CommandLine.quote(id), PROBE);
        return Reading.of(
                runner.run(
                        target,
                        Command.readOnly("still-runs", line, Duration.ofSeconds(30))
                                .describedAs("Check whether an earlier change still runs")),
                exited -> {
                    Matcher answer = ANSWER.matcher(exited.out().text().strip());
                    if (!exited.ok() || !answer.matches()) {
                        return new Reading.NotRead<>(Reading.endingText(exited), exited);
                    }
                    String code = answer.group(2);
                    return new Reading.Read<>(new JobState(
                            answer.group(1) != null,
                            code == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(code))));
                });
    }
}
