package io.quiesce.remote.ssh;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.support.Stacks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends one command to many nodes at once and keeps their answers. It is a separate process so that its heap can be
 * limited. The lab has few nodes, so several targets may point to the same one. Each target has its own session.
 *
 * <p>Arguments: inventory, target count, {@code read} or {@code act}, deadline in seconds, command line. Prints a line
 * per target, and how long a short command on another node took meanwhile.
 */
final class Flooded {

    private static final Target QUIET = new Target("quiet", "n");

    private Flooded() {}

    public static void main(String[] args) throws Exception {
        Inventory inventory = InventoryFile.read(Path.of(args[0]), Stacks.KNOWN);
        int count = Integer.parseInt(args[1]);
        Duration deadline = Duration.ofSeconds(Long.parseLong(args[3]));
        Command flood = args[2].equals("act")
                ? Command.change("flood", args[4], deadline)
                : Command.readOnly("flood", args[4], deadline);
        Map<Target, Node> nodes = assignNodes(inventory, count);
        ExecutorService threads = Executors.newFixedThreadPool(count + 1);
        long begin = System.nanoTime();
        try (SshCommandRunner runner =
                new SshCommandRunner(target -> Optional.ofNullable(nodes.get(target)), SshSettings.DEFAULTS)) {
            List<Target> flooding = nodes.keySet().stream()
                    .filter(target -> !target.equals(QUIET))
                    .toList();
            Future<Map<Target, CommandResult>> all = threads.submit(
                    () -> new FanOut(threads, count).runOnEach(flooding, target -> runner.run(target, flood)));
            List<Long> millis = timeQuietNode(runner, deadline, all);
            all.get().values().forEach(Flooded::show);
            Collections.sort(millis);
            System.out.printf(
                    "all seconds=%.1f questions=%d median=%d longest=%d%n",
                    (System.nanoTime() - begin) / 1e9,
                    millis.size(),
                    millis.get(millis.size() / 2),
                    millis.get(millis.size() - 1));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Gives the lab's first node to {@link #QUIET}. The flooding targets take the other nodes in turn. */
    private static Map<Target, Node> assignNodes(Inventory inventory, int count) {
        List<Node> labNodes = inventory.clusters().stream()
                .map(Cluster::nodes)
                .flatMap(Collection::stream)
                .toList();
        Map<Target, Node> nodes = new HashMap<>();
        for (int i = 0; i < count; i++) {
            nodes.put(new Target("flood", "n" + i), labNodes.get(1 + i % (labNodes.size() - 1)));
        }
        nodes.put(QUIET, labNodes.get(0));
        return nodes;
    }

    /** Repeats a short command on the quiet node until the flood ends. Returns the milliseconds that each one took. */
    private static List<Long> timeQuietNode(SshCommandRunner runner, Duration deadline, Future<?> flood) {
        List<Long> millis = new ArrayList<>();
        do {
            long asked = System.nanoTime();
            CommandResult answer = runner.run(QUIET, Command.readOnly("quiet-" + millis.size(), "echo yes", deadline));
            if (!(answer instanceof Exited exited) || !exited.ok()) {
                throw new AssertionError(answer);
            }
            millis.add((System.nanoTime() - asked) / 1_000_000);
            LockSupport.parkNanos(20_000_000);
        } while (!flood.isDone());
        return millis;
    }

    private static Output outputOf(CommandResult result) {
        if (result instanceof Exited exited) {
            return exited.out();
        }
        return result instanceof CommandResult.TimedOut late ? late.out() : Output.EMPTY;
    }

    private static void show(CommandResult result) {
        Output out = outputOf(result);
        System.out.printf(
                "node %s bytes=%d kept=%d truncated=%s lines=%d different=%d%n",
                result.getClass().getSimpleName(),
                out.bytes(),
                out.text().length(),
                out.truncated(),
                out.lines().size(),
                new HashSet<>(out.lines()).size());
        if (out.bytes() == 0) {
            System.out.println(result);
        }
    }
}
