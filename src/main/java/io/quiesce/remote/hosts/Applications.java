package io.quiesce.remote.hosts;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The inventory's command lines for applications. They run in the locale of the host, and only their exit codes count. */
public final class Applications {

    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(30);

    /** How long a node may take to answer one call. The step calls again until the timeout has passed. */
    private static final Duration MAX_POLL = Duration.ofSeconds(30);

    private final CommandRunner runner;

    public Applications(CommandRunner runner) {
        this.runner = runner;
    }

    /**
     * Whether the application's {@code running} command exits with 0. Any other exit code means "not running", unless
     * the code is {@linkplain io.quiesce.core.command.CommandResult.Exited#isAnswer no answer}. A node that the
     * application does not name is not asked.
     */
    public Reading<Boolean> isRunning(Target target, Application application) {
        if (!application.mayRunOn(target.node())) {
            return new Read<>(false);
        }
        Command probe = Command.readOnly(
                        CommandLabel.build("application-running", application.name()),
                        application.running(),
                        PROBE_DEADLINE)
                .describedAs("Check whether " + application.name() + " runs")
                .inHostLocale();
        return Reading.of(
                runner.runProbe(target, probe),
                exited -> exited.isAnswer()
                        ? new Read<>(exited.ok())
                        : new NotRead<>(
                                "whether the application %s runs is not known: %s"
                                        .formatted(application.name(), Reading.endingText(exited)),
                                exited));
    }

    /** Returns each named application's {@code running} line, followed by the line that {@code change} selects. */
    public static Map<String, String> lines(
            Cluster cluster, Collection<String> names, Function<Application, String> change) {
        return cluster.applications().stream()
                .filter(application -> names.contains(application.name()))
                .collect(Collectors.toMap(Application::name, one -> one.running() + "\n" + change.apply(one)));
    }

    public static Command halt(Application application) {
        return change("application-halt", application, application.halt())
                .describedAs("Stop the application " + application.name());
    }

    public static Command start(Application application) {
        return change("application-start", application, application.start())
                .describedAs("Start the application " + application.name());
    }

    private static Command change(String verb, Application application, String line) {
        Duration wait = application
                .timeout()
                .filter(timeout -> timeout.compareTo(MAX_POLL) < 0)
                .orElse(MAX_POLL);
        return Command.change(CommandLabel.build(verb, application.name()), line, wait)
                .polled()
                .inHostLocale();
    }
}
