package io.quiesce.simulation;

import static io.quiesce.story.scripted.ScriptedCluster.prints;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.runbooks.folder.RunbookFiles;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A stack from scripts. It borrows the names of Patroni's scripts, or for a slow drain those of Pacemaker. It answers as
 * the manual says that any stack must: a majority is a quorum, and a drain or a close lasts through a reboot.
 */
final class ScriptsModel implements Model {

    private static final String SERVICES = "services";

    private static final Duration JOB = Duration.ofSeconds(30);

    final String stack;

    private final Shape shape;
    private final Spell lag;
    private final ScriptedCluster hosts;

    /** When the last job of a node ends. A node without an entry takes new jobs. */
    private final Map<String, Instant> idleFrom = new HashMap<>();

    private final Map<String, Integer> invocations = new HashMap<>();
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> drained = new TreeSet<>();
    private List<String> skipped = List.of();
    private boolean isClosed;

    ScriptsModel(Clock clock, Shape shape) {
        this.shape = shape;
        this.lag = new Spell(clock);
        stack = shape.has(Shape.Trait.SLOW_DRAIN) ? "pacemaker" : "patroni";
        hosts = new ScriptedCluster("scripted", clock, shape.nodes("pg-")) {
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
                int patches = changes("patch").size();
                CommandResult result = super.run(target, command);
                if (changes("patch").size() > patches) {
                    idleFrom.remove(target.node());
                }
                return result;
            }
        };
        StackFile.read(RunbookFiles.scriptsInJar().getOrDefault("scripts/%s/stack.yml".formatted(stack), ""))
                .preflight()
                .forEach(listed ->
                        check(listed.script().replace(".py", ""), (node, line) -> prints("Nothing is in the way.")));
        check("status", (node, line) -> status());
        check("last", (node, line) -> prints("pg-1 leads.", "node: pg-1: leader"));
        check("may-stop", (node, line) -> {
            List<Hazard> hazards = needs(nodes().stream().filter(line::contains).toList());
            if (hazards.isEmpty() && lag.lasts()) {
                return stack.equals("patroni")
                        ? says(1, "A replica is behind.", "object: pg-3 is behind")
                        : says(2, "No copy can be promoted yet.", "wait: yes");
            }
            return hazards.isEmpty()
                    ? prints("The others stay.")
                    : says(2, hazards.get(0).kind());
        });
        check(
                "healthy",
                (node, line) -> isMember(node) && !drained.contains(node) ? prints("Healthy.") : says(1, "Not yet."));
        check("drained", (node, line) -> hasJobs(node) ? says(1, "Jobs still run.") : prints("No job runs."));
        change("drain", node -> {
            drained.add(node);
            idleFrom.putIfAbsent(node, clock.instant().plus(JOB));
        });
        change("return", node -> {
            stopped.remove(node);
            drained.remove(node);
            idleFrom.remove(node);
        });
        change("close", node -> isClosed = true);
        change("open", node -> isClosed = false);
        change("stop", stopped::add);
        change("start", node -> {
            if (stopped.remove(node)) {
                invocations.merge(node, 1, Integer::sum);
            }
        });
        hosts.on(
                "systemctl show .*",
                (node, line) -> prints(
                        "Id=patroni.service",
                        "ActiveState=" + (stopped.contains(node) ? "inactive" : "active"),
                        "InvocationID=" + invocations.getOrDefault(node, 0)));
    }

    private void check(String script, BiFunction<String, String, CommandResult> answer) {
        hosts.on("scripts/%s/%s.py( .*)?".formatted(stack, script), answer);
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

    private boolean hasJobs(String node) {
        return shape.has(Shape.Trait.SLOW_DRAIN)
                && !isClosed
                && hosts.timeOn(node).isBefore(idleFrom.getOrDefault(node, Instant.MAX));
    }

    private boolean isMember(String node) {
        return hosts.isUp(node) && !stopped.contains(node);
    }

    private CommandResult status() {
        if (isClosed) {
            return says(2, "The cluster is closed.", "remedy: %s-restart".formatted(stack));
        }
        return nodes().stream()
                .filter(node -> !skipped.contains(node) && (!isMember(node) || drained.contains(node)))
                .findFirst()
                .<CommandResult>map(node -> says(
                        1, node + " is out.", "object: " + node, "remedy: %s-start-host %s".formatted(stack, node)))
                .orElse(prints("All serve."));
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        List<Exercise> exercises = new ArrayList<>(List.of(
                new Exercise(
                        "series",
                        stack + "-rolling-reboot",
                        Map.of(
                                "patch",
                                true,
                                "onlyNodes",
                                shape.has(Shape.Trait.BATCHES) ? "pg-1, pg-2, pg-5" : "pg-1, pg-2")),
                new Exercise("reboot", stack + "-reboot-host", Map.of("node", "pg-1", "patch", true)),
                new Exercise("shutdown", stack + "-shutdown", Map.of())));
        if (stack.equals("patroni")) {
            exercises.add(new Exercise("services", "patroni-rolling-restart", Map.of("onlyNodes", "pg-1, pg-2")));
        }
        return exercises;
    }

    @Override
    public List<Hazard> needs(List<String> going) {
        String node = going.get(0);
        List<String> others = nodes().stream()
                .filter(other -> !going.contains(other) && isMember(other))
                .toList();
        if (2 * others.size() <= nodes().size()) {
            return List.of(new Hazard("the quorum is lost", node, Excuse.NONE));
        }
        return drained.containsAll(others) ? List.of(new Hazard("no other node serves", node, Excuse.NONE)) : List.of();
    }

    @Override
    public List<Hazard> losses(String node) {
        if (drained.contains(node) && hasJobs(node)) {
            return List.of(new Hazard("jobs still run", node, Excuse.LEFT_OUT));
        }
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

    @Override
    public List<Disturbance> disturbances() {
        return List.of(Disturbance.life("replica-lags", trial -> ((ScriptsModel) trial.world.model).lag.begin()));
    }
}
