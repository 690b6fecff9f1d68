package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Makes one broker boot from its own tables, without waiting for brokers that may have newer ones. Data that the others
 * accepted after this broker went down is lost, so two people must decide.
 *
 * <p>{@code rabbitmqctl force_boot} exists since 3.4. It only leaves a mark for the next boot, and requires a stopped
 * broker. Some versions count a waiting broker as running, so a waiting broker is stopped first.
 */
@Sends(value = "rabbitmqctl force_boot", source = "RabbitMQ 3.4, release notes and rabbitmqctl(1)", seen = "3.10")
public final class ForcedBoot {

    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private final CommandRunner runner;

    public ForcedBoot(CommandRunner runner) {
        this.runner = runner;
    }

    /** The outcome of a request to force the boot. */
    public sealed interface BootOutcome {
        /** The broker was already running, so nothing was forced. */
        record BrokerRanAlready() implements BootOutcome {}

        /** The broker was marked for a forced boot and started. The effect of the start may be delayed or unknown. */
        record BootForced(Reading<RepairOutcome> start) implements BootOutcome {}

        /** RabbitMQ refused, and the broker was not started. */
        record BootRefused(String why) implements BootOutcome {}
    }

    /** Forces the next boot and starts the broker. The change runs only once for each command id. */
    public Reading<BootOutcome> force(Target node) {
        Reading<RabbitState> before = Reading.readable(() -> new RabbitMq(runner).status(node));
        if (before instanceof NotRead<RabbitState> failed) {
            return new NotRead<>("nothing was forced: " + failed.why(), failed.result());
        }
        RabbitState state = before.orElseThrow();
        if (state instanceof Answering) {
            return new Read<>(new BootOutcome.BrokerRanAlready());
        }
        if (state instanceof NotAllowed notAllowed) {
            return new Read<>(new BootOutcome.BootRefused(notAllowed.why()));
        }
        CommandResult result = runner.run(
                node,
                Command.change("force-boot-rabbitmq", script(state instanceof BrokerStopped), DEADLINE)
                        .describedAs("Force RabbitMQ to boot"));
        if (!(result instanceof Exited exited)) {
            return new NotRead<>("whether the boot is forced is not known: " + Reading.endingText(result), result);
        }
        return exited.ok() ? new Read<>(new BootOutcome.BootForced(start(node))) : new Read<>(refused(exited));
    }

    static String script(boolean stopFirst) {
        String stop =
                CommandLine.build("timeout", "-s", "KILL", "90", "service", NodeFacts.RABBITMQ_SERVICE, "stop") + "\n";
        return (stopFirst ? stop : "") + CommandLine.build("timeout", "-s", "KILL", "60", "rabbitmqctl", "force_boot")
                + "\n";
    }

    private Reading<RepairOutcome> start(Target node) {
        return Reading.readable(
                () -> new ServiceStarter(runner).repair(Repair.start(node, NodeFacts.RABBITMQ_SERVICE)));
    }

    private static BootOutcome refused(Exited exited) {
        String error = Stream.of(exited.err(), exited.out())
                .flatMap(output -> RabbitMq.stripAnsi(output).lines())
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("exit code " + exited.code());
        return new BootOutcome.BootRefused(
                error.contains("could not recognise command")
                        ? "this RabbitMQ does not support force_boot, which needs 3.4 or later"
                        : "rabbitmqctl force_boot: " + error);
    }
}
