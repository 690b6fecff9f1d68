package io.quiesce.hosts;

import io.quiesce.command.Command;
import io.quiesce.command.CommandLine;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.Label;
import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Reading.Read;
import io.quiesce.command.Target;
import io.quiesce.inventory.Application;
import java.time.Duration;

/** Probes, halts and starts applications with the inventory's command lines. An act runs only once for its id. */
public final class Applications {

    private static final Duration LOOK_DEADLINE = Duration.ofSeconds(30);
    private static final Duration ACT_DEADLINE = Duration.ofMinutes(2);

    private final CommandRunner runner;

    public Applications(CommandRunner runner) {
        this.runner = runner;
    }

    /**
     * Whether the application's {@code running} command exits with 0. Any other exit code means "not running", unless
     * the code is {@linkplain io.quiesce.command.CommandResult.Exited#isAnswer no answer}.
     */
    public Reading<Boolean> runs(Target target, Application application) {
        Command look =
                Command.read(Label.of("application-running", application.name()), application.running(), LOOK_DEADLINE);
        return Reading.of(
                runner.run(target, look),
                exited -> exited.isAnswer()
                        ? new Read<>(exited.ok())
                        : new NotRead<>(
                                "whether the application %s runs is not known: %s"
                                        .formatted(application.name(), Reading.endingText(exited)),
                                exited));
    }

    public Reading<ActReceipt> halt(Target target, Application application) {
        return act(target, Label.of("application-halt", application.name()), application.halt());
    }

    /** Starts the application. Its processes survive when the run's own processes are ended. */
    public Reading<ActReceipt> start(Target target, Application application) {
        String line = CommandLine.leavingDaemon("sh", "-c", application.start());
        return act(target, Label.of("application-start", application.name()), line);
    }

    private Reading<ActReceipt> act(Target target, String id, String line) {
        return ActReceipt.by(runner, target, Command.act(id, line, ACT_DEADLINE));
    }
}
