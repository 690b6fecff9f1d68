package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import java.time.Duration;
import java.util.Optional;

/** Reads a master's RabbitMQ state and uptime. A missing broker is normal just after a boot, but a fault later. */
@Sends(value = "cat /proc/uptime", source = "Linux, proc(5)", seen = "6.1")
public final class BrokerProbe {

    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final String WHAT = "the uptime of a node";

    private final CommandRunner runner;

    public BrokerProbe(CommandRunner runner) {
        this.runner = runner;
    }

    /** An unparsable answer counts as not read. Skips RabbitMQ if the master does not answer the uptime probe. */
    public Broker read(Target node) {
        Reading<Optional<Duration>> up = Reading.readable(() -> uptime(node));
        if (up instanceof Reading.NotRead<Optional<Duration>> silent) {
            return new Broker(node, new Reading.NotRead<>(silent.why(), silent.result()), Optional.empty());
        }
        Reading<RabbitState> state = Reading.readable(() -> new RabbitMq(runner).status(node));
        return new Broker(node, state, up.orElseThrow());
    }

    private Reading<Optional<Duration>> uptime(Target node) {
        String script = Sections.PRELUDE + "section up cat /proc/uptime\n" + Sections.END;
        return Reading.of(
                        runner.runProbe(
                                node,
                                Command.readOnly("uptime", script, DEADLINE).describedAs("Read the uptime")),
                        Reading.Read::new)
                .map(exited -> NodeProbe.uptime(Sections.read(WHAT, exited).get(WHAT, "up")));
    }
}
