package io.quiesce.simulation;

import static io.quiesce.story.ScriptedCluster.prints;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.ScriptedCluster;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three hosts of a stack from scripts. It borrows the names of Patroni's scripts, and answers as the manual says that
 * any stack must: two members are a quorum, and a drain or a close lasts through a reboot.
 */
final class ScriptsModel implements Model {

    static final String INVENTORY =
            """
                - name: trio
                  stack: patroni
                  reboot: { patch: install-updates, needed: needs-reboot }
                  nodes:
            """
                    + IntStream.rangeClosed(1, 3)
                            .mapToObj(
                                    """
                    - name: pg-%1$d
                      address: 127.0.0.1
                      port: 1015%1$d
                      power: { redfish: { url: "https://127.0.0.1:1025%1$d", user: admin, password-file: no-password } }
            """
                                            ::formatted)
                            .collect(Collectors.joining());

    private static final String SERVICES = "services";

    private final ScriptedCluster hosts;
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> drained = new TreeSet<>();
    private List<String> skipped = List.of();
    private boolean isClosed;

    ScriptsModel(Clock clock) {
        hosts = new ScriptedCluster("trio", clock, "pg-1", "pg-2", "pg-3") {
            @Override
            public void catchUp() {
                stopped.removeIf(node -> !isUp(node));
            }

            @Override
            public synchronized CommandResult run(Target target, Command command) {
                command.script()
                        .ifPresent(call -> skipped = List.of(call.environment()
                                .getOrDefault("QUIESCE_SKIPPED", "")
                                .split(" ")));
                return super.run(target, command);
            }
        };
        check("status", (node, line) -> status());
        check("last", (node, line) -> prints("pg-1 leads.", "node: pg-1: leader"));
        check("may-stop", (node, line) -> {
            List<Hazard> hazards = needs(line.split("'")[1]);
            return hazards.isEmpty()
                    ? prints("The others stay.")
                    : says(2, hazards.get(0).kind());
        });
        check(
                "healthy",
                (node, line) -> isMember(node) && !drained.contains(node) ? prints("Healthy.") : says(1, "Not yet."));
        change("drain", drained::add);
        change("return", node -> {
            stopped.remove(node);
            drained.remove(node);
        });
        change("close", node -> isClosed = true);
        change("open", node -> isClosed = false);
        change("stop", stopped::add);
        change("start", stopped::remove);
    }

    private void check(String script, BiFunction<String, String, CommandResult> answer) {
        hosts.on("scripts/patroni/%s.py( .*)?".formatted(script), answer);
    }

    private void change(String script, Consumer<String> effect) {
        check(script, (node, line) -> {
            Set<Outage> before = outages();
            effect.accept(node);
            return before.equals(outages()) ? prints("Nothing to do.") : hosts.changed("run", script);
        });
    }

    private static Exited says(int code, String... lines) {
        return new Exited(code, Output.of(String.join("\n", lines) + "\n"), Output.EMPTY);
    }

    private boolean isMember(String node) {
        return hosts.isUp(node) && !stopped.contains(node);
    }

    private CommandResult status() {
        if (isClosed) {
            return says(2, "The cluster is closed.", "remedy: patroni-restart");
        }
        return nodes().stream()
                .filter(node -> !skipped.contains(node) && (!isMember(node) || drained.contains(node)))
                .findFirst()
                .<CommandResult>map(
                        node -> says(1, node + " is out.", "object: " + node, "remedy: patroni-start-host " + node))
                .orElse(prints("All serve."));
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        return List.of(
                new Exercise("series", "patroni-rolling-reboot", Map.of("patch", true, "onlyNodes", "pg-1, pg-2")),
                new Exercise("reboot", "patroni-reboot-host", Map.of("node", "pg-1", "patch", true)),
                new Exercise("shutdown", "patroni-shutdown", Map.of()));
    }

    @Override
    public List<Hazard> needs(String node) {
        List<String> others =
                nodes().stream().filter(other -> !other.equals(node)).toList();
        if (!others.stream().allMatch(this::isMember)) {
            return List.of(new Hazard("the quorum is lost", node, Excuse.NONE));
        }
        return drained.containsAll(others) ? List.of(new Hazard("no other node serves", node, Excuse.NONE)) : List.of();
    }

    @Override
    public List<Hazard> losses(String node) {
        return isClosed || drained.contains(node)
                ? List.of()
                : List.of(new Hazard("the node is in service", node, Excuse.LEFT_OUT));
    }

    @Override
    public Set<Outage> outages() {
        Set<Outage> outages = new HashSet<>();
        stopped.forEach(node -> outages.add(Outage.of(node, SERVICES)));
        drained.forEach(node -> outages.add(Outage.of(node, "drained")));
        if (isClosed) {
            outages.add(Outage.of("", "closed"));
        }
        return outages;
    }

    @Override
    public void restore(Outage outage) {
        if (outage.name().equals(SERVICES)) {
            stopped.remove(outage.node());
        }
    }

    @Override
    public void crash(String node) {
        stopped.add(node);
    }

    @Override
    public List<String> drains(String change, String node, String line) {
        return change.equals("run drain") ? List.of(node) : List.of();
    }
}
