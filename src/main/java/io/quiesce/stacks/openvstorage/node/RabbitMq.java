package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.openvstorage.node.RabbitState.Answering;
import io.quiesce.stacks.openvstorage.node.RabbitState.BrokerStopped;
import io.quiesce.stacks.openvstorage.node.RabbitState.Down;
import io.quiesce.stacks.openvstorage.node.RabbitState.NotAllowed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * RabbitMQ as one node sees it. Asks for JSON and falls back to the plain form. Its dialects run from the Erlang term
 * of 3.2 to the sections of 3.8 (cluster_status_command.ex of rabbitmq/rabbitmq-cli).
 *
 * <p>The call may take a minute and more while a dead peer is still believed alive.
 */
@Sends(
        value = "rabbitmqctl cluster_status",
        source = "rabbitmq/rabbitmq-cli 3.7 and 3.8, cluster_status_command.ex; rabbitmq/rabbitmq-server 3.2 and 3.6",
        seen = "3.10")
public final class RabbitMq {

    private static final Duration DEADLINE = Duration.ofSeconds(210);
    static final String WHAT = "rabbitmqctl cluster_status";

    private static final Pattern NODE = Pattern.compile("[A-Za-z0-9_.-]+@[A-Za-z0-9_.-]+");
    private static final Pattern ANSI = Pattern.compile("\u001B\\[[0-9;]*[A-Za-z]");

    private static final String SCRIPT = """
            out=$(timeout -s KILL 95 rabbitmqctl -q cluster_status --formatter json); rc=$?
            case $rc in 1|2|64) out=$(timeout -s KILL 95 rabbitmqctl cluster_status); rc=$? ;; esac
            printf '%s\\n' "$out"
            exit "$rc"
            """;

    private final CommandRunner runner;

    public RabbitMq(CommandRunner runner) {
        this.runner = runner;
    }

    /** How the cluster looks from this node; of interest on masters only. */
    public Reading<RabbitState> status(Target target) {
        String script = runner.probeTimeouts().scaleLimits(SCRIPT);
        return Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("rabbitmq-status", script, DEADLINE)
                                .describedAs("Check the RabbitMQ cluster")),
                RabbitMq::read);
    }

    static Reading<RabbitState> read(Exited exited) {
        if (exited.code() == 137) {
            return new NotRead<>("rabbitmqctl gave " + ProbeTimeouts.NO_ANSWER, exited);
        }
        String out = stripAnsi(exited.out());
        return new Read<>(exited.ok() ? parse(out) : parseFailure(WHAT, exited, out));
    }

    /** Strips ANSI escapes. Newer versions print bold headings even to a pipe. */
    static String stripAnsi(Output output) {
        return ANSI.matcher(output.text()).replaceAll("");
    }

    /** Derives the state of the local broker from an error of rabbitmqctl. */
    static RabbitState parseFailure(String what, Exited exited, String out) {
        String err = stripAnsi(exited.err());
        String error = errorLine(err).or(() -> errorLine(out)).orElse("exit code " + exited.code());
        String both = out + "\n" + err;
        if (both.contains("Only root or rabbitmq")) {
            return new NotAllowed("Only root or rabbitmq should run rabbitmqctl");
        }
        // not Down: the broker's process runs, so starting it would not help
        if (both.contains("TCP connection succeeded but Erlang distribution failed")) {
            return new NotAllowed(
                    "its broker refuses rabbitmqctl; check whether /var/lib/rabbitmq/.erlang.cookie has changed, the Erlang cookie of all brokers");
        }
        if (both.contains("'rabbit' app to be running")
                || both.contains("has not fully booted")
                || both.contains("rabbit application is not running on node")) {
            return new BrokerStopped(error);
        }
        if (both.contains("nodedown")
                || both.contains("unable to perform an operation on node")
                || both.contains("unable to connect to node")
                || exited.code() == 127) {
            return new Down(error);
        }
        throw new UnreadableOutputException(what, Reading.endingText(exited), "an answer or a known error");
    }

    private static Optional<String> errorLine(String text) {
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        Optional<String> error =
                lines.stream().filter(line -> line.startsWith("Error")).findFirst();
        return error.or(() -> lines.stream().findFirst());
    }

    private static RabbitState parse(String printed) {
        String out = String.join("\n", OutputLines.withoutNoise(printed.lines().toList()));
        int json = out.indexOf("{\"");
        int term = out.indexOf("[{nodes");
        if (term >= 0 && (json < 0 || term < json)) {
            return RabbitTermDialect.parse(out.substring(term));
        }
        if (json >= 0) {
            return RabbitJsonDialect.parse(out.substring(json));
        }
        if (out.contains("Disk Nodes\n") && out.contains("Running Nodes\n")) {
            return RabbitTextDialect.parse(out);
        }
        throw new UnreadableOutputException(WHAT, printed.strip(), "JSON, an Erlang term or the sections of 3.8");
    }

    /** RabbitMQ 3.6 and 3.7 list a stopped node among the alarms, although it has no alarm. */
    static boolean isNodeDown(String alarm) {
        return alarm.contains("nodedown");
    }

    /** Refuses a view without members, or with a name that no member can have. */
    static Answering checkedView(
            Set<String> nodes,
            Set<String> running,
            Set<String> silent,
            Map<String, Set<String>> partitions,
            List<String> alarms) {
        for (Set<String> names : List.of(nodes, running)) {
            for (String name : names) {
                if (!NODE.matcher(name).matches()) {
                    throw new UnreadableOutputException(WHAT, name, "a node's name such as rabbit@host");
                }
            }
        }
        if (nodes.isEmpty()) {
            throw new UnreadableOutputException(WHAT, "", "at least one member");
        }
        return new Answering(nodes, running, silent, partitions, alarms);
    }
}
