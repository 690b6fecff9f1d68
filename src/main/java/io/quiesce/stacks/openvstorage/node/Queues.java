package io.quiesce.stacks.openvstorage.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads the RabbitMQ queues and their lengths, as one node sees them. To detect growth, the caller takes two samples
 * and waits between them.
 */
@Sends(
        value = "rabbitmqctl -q list_queues name messages",
        source = "rabbitmq/rabbitmq-cli 3.7 and 3.8, list_queues_command.ex",
        seen = "3.10")
public final class Queues {

    private static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final String WHAT = "rabbitmqctl list_queues";

    private static final Pattern FRAME =
            Pattern.compile("Timeout: [0-9.]+ seconds \\.\\.\\.|Listing queues .*\\.\\.\\.|\\.\\.\\.done\\.");

    /** {@code -q} precedes the subcommand, because RabbitMQ 3.2 does not accept it afterwards. */
    private static final String SCRIPT = "timeout -s KILL 75 rabbitmqctl -q list_queues name messages\n";

    private final CommandRunner runner;

    public Queues(CommandRunner runner) {
        this.runner = runner;
    }

    /** Takes a sample. The target should be a master, because only masters run RabbitMQ. */
    public Reading<QueueSample> sample(Target target) {
        String script = runner.probeTimeouts().scaleLimits(SCRIPT);
        return Reading.of(
                runner.runProbe(
                        target,
                        Command.readOnly("rabbitmq-queues", script, DEADLINE)
                                .describedAs("List the queues of RabbitMQ")),
                Queues::read);
    }

    /** Merges the simultaneous samples of several masters, keeping the greatest length of each queue. */
    public static QueueSample merge(Collection<QueueSample> samples) {
        Map<String, Long> messages = new TreeMap<>();
        Set<String> uncounted = new TreeSet<>();
        for (QueueSample sample : samples) {
            sample.messages().forEach((name, count) -> messages.merge(name, count, Math::max));
            uncounted.addAll(sample.uncounted());
        }
        uncounted.removeAll(messages.keySet());
        return new QueueSample(messages, uncounted);
    }

    /**
     * Returns the framework's queues that were not empty and have grown, which suggests that no worker consumes them. A
     * queue that only begins to fill is normal, for example right after a start.
     */
    public static Set<String> growing(QueueSample before, QueueSample after) {
        Set<String> growing = new TreeSet<>();
        after.messages().forEach((name, count) -> {
            long earlier = before.messages().getOrDefault(name, 0L);
            boolean isOfFramework = name.startsWith("ovs_") || name.equals("volumerouter");
            if (isOfFramework && earlier > 0 && count > earlier) {
                growing.add(name);
            }
        });
        return growing;
    }

    static Reading<QueueSample> read(Exited exited) {
        if (exited.code() == 137) {
            return new NotRead<>(WHAT + " gave " + ProbeTimeouts.NO_ANSWER, exited);
        }
        String out = RabbitMq.stripAnsi(exited.out());
        if (exited.ok()) {
            return new Read<>(out.strip().startsWith("[") ? parseJson(out) : parseLines(out));
        }
        if (exited.err().text().contains("{aborted,{no_exists,") || out.contains("{aborted,{no_exists,")) {
            return new NotRead<>("the broker is stopped: it has no table of queues", exited);
        }
        return new NotRead<>(failure(RabbitMq.parseFailure(WHAT, exited, out)), exited);
    }

    private static String failure(RabbitState state) {
        if (state instanceof RabbitState.BrokerStopped stopped) {
            return "the broker is stopped: " + stopped.why();
        }
        if (state instanceof RabbitState.Down down) {
            return "RabbitMQ is down: " + down.why();
        }
        return state instanceof RabbitState.NotAllowed notAllowed ? notAllowed.why() : state.toString();
    }

    /** Parses one queue a line. A queue's name may contain spaces. Some RabbitMQ versions print a header line first. */
    private static QueueSample parseLines(String out) {
        Map<String, Long> messages = new TreeMap<>();
        Set<String> uncounted = new TreeSet<>();
        List<String> columns = List.of("name", "messages");
        for (String line : out.lines().toList()) {
            List<String> cells = cells(line);
            if (line.isBlank()
                    || (line.indexOf('\t') < 0 && OutputLines.isNoise(line))
                    || FRAME.matcher(line.strip()).matches()) {
                continue;
            }
            if (cells.contains("name") && cells.contains("messages")) {
                columns = cells;
            } else if (cells.size() == columns.size()) {
                String count = cells.get(columns.indexOf("messages"));
                add(cells.get(columns.indexOf("name")), count, line, messages, uncounted);
            } else {
                throw new UnreadableOutputException(WHAT, line, "the columns " + columns + ", separated by tabs");
            }
        }
        return new QueueSample(messages, uncounted);
    }

    /** Splits at tabs. Listings copied from documents have spaces instead; the last word is then the count. */
    private static List<String> cells(String line) {
        return line.indexOf('\t') >= 0
                ? List.of(line.split("\t", -1))
                : List.of(line.strip().split("\\s+(?=\\d+$)", 2));
    }

    private static QueueSample parseJson(String out) {
        Map<String, Long> messages = new TreeMap<>();
        Set<String> uncounted = new TreeSet<>();
        for (JsonNode queue :
                Json.parse(out).orElseThrow(() -> new UnreadableOutputException(WHAT, out, "a list of queues"))) {
            if (!queue.hasNonNull("name")) {
                throw new UnreadableOutputException(WHAT, queue.toString(), "a queue with a name");
            }
            add(queue.get("name").asText(), queue.path("messages").asText(), queue.toString(), messages, uncounted);
        }
        return new QueueSample(messages, uncounted);
    }

    private static void add(String name, String count, String line, Map<String, Long> messages, Set<String> uncounted) {
        if (count.matches("\\d{1,18}")) {
            messages.put(name, Long.parseLong(count));
        } else if (count.isEmpty()) {
            uncounted.add(name);
        } else {
            throw new UnreadableOutputException(WHAT, line, "a number of messages");
        }
    }
}
