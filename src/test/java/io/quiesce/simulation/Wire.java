package io.quiesce.simulation;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.SupersededException;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.beans.BeanUtils;

/** Carries the product's commands to the world. It lets them stall, fail or get lost, and reports each effect. */
final class Wire implements CommandRunner {

    /** What can happen to the next change. */
    enum Mishap {
        /** It takes three hours, unless the person repairs it sooner. */
        STALLS,
        FAILS,
        LAUNCH_LOST,
        ANSWER_LOST,
        /** The engine dies while the node runs the change. The step stores nothing, and is begun again. */
        ENGINE_DIES,
        /** The next patch starts what the run has stopped on its node. */
        STARTS_WORKLOADS
    }

    private static final int KILLED = 137;
    private static final Duration STALL = Duration.ofHours(3);
    private static final Pattern JOB_PROBE =
            Pattern.compile("(?:job='?|test -d \\.quiesce/)([\\w.-]+).*", Pattern.DOTALL);

    private record Job(Target target, Command command, Judge.Sending sending, Instant ends) {

        /** A request to go down alters no data, so a second one or a reboot cannot harm it. */
        boolean works() {
            return command.kind() != Command.Kind.LAST_ACT
                    && !command.id().endsWith(".reboot")
                    // the test of a vPool writes only to its own files
                    && !command.id().contains(".vpool-probe-");
        }
    }

    private final World world;
    private final Judge judge;
    private final Clock clock;
    private final Consumer<String> story;
    private final BiConsumer<String, String> effects;
    private final Consumer<Command> launches;
    private final Set<Mishap> armed = EnumSet.noneOf(Mishap.class);
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    /** The results of the changes that never reached the scripted hosts, by their ids. */
    private final Map<String, CommandResult> results = new HashMap<>();

    private final Set<String> launched = new HashSet<>();
    private boolean isEngineDead;

    Wire(
            World world,
            Judge judge,
            Clock clock,
            Consumer<String> story,
            BiConsumer<String, String> effects,
            Consumer<Command> launches) {
        this.effects = effects;
        this.world = world;
        this.judge = judge;
        this.clock = clock;
        this.story = story;
        this.launches = launches;
    }

    synchronized boolean isPatching(String node) {
        return jobs.values().stream()
                .anyMatch(job ->
                        job.target().node().equals(node) && job.command().id().endsWith(".patch"));
    }

    synchronized void arm(Mishap mishap) {
        armed.add(mishap);
    }

    /** Call it before each step, and after time has passed. */
    synchronized void catchUp() {
        isEngineDead = false;
        world.tick();
        for (Job job : List.copyOf(jobs.values())) {
            if (!world.isUp(job.target().node())) {
                jobs.remove(job.command().id());
                results.put(
                        job.command().id(), new ConnectionLost("the node went down", Output.EMPTY, Output.EMPTY, true));
            } else if (!clock.instant().isBefore(job.ends())) {
                finish(job);
            }
        }
    }

    synchronized void finishJobs() {
        catchUp();
        List.copyOf(jobs.values()).forEach(this::finish);
    }

    private void finish(Job job) {
        jobs.remove(job.command().id());
        deliver(job.target(), job.command().onlyOn(ExpectedMachine.ANY), job.sending());
    }

    @Override
    public synchronized CommandResult run(Target target, Command command) {
        requireEngine();
        if (!world.model.nodes().contains(target.node())) {
            return NotStarted.noSuchNode(target);
        }
        boolean isPower = command.kind() == Command.Kind.POWER;
        ScriptedCluster cluster = world.clusterOf(target.node());
        judge.probed(target.node());
        if (isPower
                ? command.line().matches("power (state|uuid)")
                : !cluster.isUp(target.node()) || cluster.has(target.node(), Fault.UNREACHABLE)) {
            return cluster.run(target, command);
        }
        if (command.kind() == Command.Kind.READ) {
            return aboutJob(command.line()).orElseGet(() -> deliver(target, command, sending(target, command)));
        }
        Optional<CommandResult> refusal = cluster.refusalOfOtherMachine(target, command);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (jobs.containsKey(command.id())) {
            return stillRuns(command);
        }
        if (results.containsKey(command.id())) {
            return results.get(command.id());
        }
        Judge.Sending sending = sending(target, command);
        if (isPower || !launched.contains(command.id())) {
            launches.accept(command);
        }
        // the mishaps are kept for the start itself; those of the test are tried in the health check
        return isPower || (launched.add(command.id()) && !sending.isTestBeforeGuests())
                ? launch(target, command, sending)
                : deliver(target, command, sending);
    }

    private Judge.Sending sending(Target target, Command command) {
        List<String> busy = jobs.values().stream()
                .filter(job -> job.target().node().equals(target.node()) && job.works())
                // once its guest is seen to be off, a request that still hangs can do nothing
                .filter(job -> !job.command().id().contains(".vm-shutdown-"))
                .map(job -> isPatch(job.command()) ? "a patch" : "a change")
                .toList();
        return judge.sending(command, busy);
    }

    private CommandResult launch(Target target, Command command, Judge.Sending sending) {
        boolean isPower = command.kind() == Command.Kind.POWER;
        if (armed.remove(Mishap.LAUNCH_LOST)) {
            launched.remove(command.id());
            return lost();
        }
        if (armed.remove(Mishap.FAILS)) {
            return isPower
                    ? new NotStarted(Reason.UNREACHABLE, "the BMC does not answer")
                    : results.computeIfAbsent(command.id(), id -> ScriptedCluster.exits(1, "Input/output error"));
        }
        if (command.id().contains(".volumes-") && armed.remove(Mishap.STALLS)) {
            // this command runs under a timeout of its own, which kills it
            return results.computeIfAbsent(command.id(), id -> ScriptedCluster.exits(KILLED, "Killed"));
        }
        if (!isPower && armed.remove(Mishap.STALLS)) {
            jobs.put(
                    command.id(),
                    new Job(target, command, sending, clock.instant().plus(STALL)));
            story.accept("%s: the command '%s' stalls"
                    .formatted(target.node(), command.id().replaceAll(".*\\.", "")));
            return stillRuns(command);
        }
        CommandResult result = deliver(target, command, sending);
        isEngineDead = armed.remove(Mishap.ENGINE_DIES);
        requireEngine();
        return armed.remove(Mishap.ANSWER_LOST) ? lost() : result;
    }

    private CommandResult deliver(Target target, Command command, Judge.Sending sending) {
        ScriptedCluster cluster = world.clusterOf(target.node());
        int before = cluster.changes().size();
        CommandResult result = cluster.run(target, command);
        judge.plans.delivered(target.node(), command.line());
        List<String> changes = cluster.changes();
        for (String change : changes.subList(before, changes.size())) {
            effects.accept(target.node(), change);
            judge.effect(sending, target.node(), change);
        }
        if (changes.size() > before) {
            world.ascribeTo(sending.step().run());
            if (isPatch(command) && armed.remove(Mishap.STARTS_WORKLOADS)) {
                world.byOthers(() -> world.startWorkloads(target.node()));
            }
        }
        return result;
    }

    /** Answers the probes for a change that the scripted hosts have not seen. */
    private Optional<CommandResult> aboutJob(String line) {
        Matcher probe = JOB_PROBE.matcher(line);
        if (!probe.matches() || !(jobs.containsKey(probe.group(1)) || results.containsKey(probe.group(1)))) {
            return Optional.empty();
        }
        String end =
                results.get(probe.group(1)) instanceof CommandResult.Exited exited ? "ended " + exited.code() : "ended";
        String state = jobs.containsKey(probe.group(1)) ? "running" : end;
        return Optional.of(ScriptedCluster.prints(line.startsWith("job=") ? state : ""));
    }

    /** {@link SupersededException} is the one exception after which the engine stores nothing of a step. */
    private void requireEngine() {
        if (isEngineDead) {
            throw BeanUtils.instantiateClass(SupersededException.class);
        }
    }

    private static CommandResult stillRuns(Command command) {
        return command.kind() == Command.Kind.ACT
                ? new TimedOut(command.deadline(), Output.EMPTY, Output.EMPTY, -1)
                : new Exited(0, Output.EMPTY, Output.EMPTY);
    }

    private static CommandResult lost() {
        return new ConnectionLost("the connection was reset", Output.EMPTY, Output.EMPTY);
    }

    private static boolean isPatch(Command command) {
        return command.id().endsWith(".patch");
    }

    @Override
    public synchronized void forget(Target target, String id) {
        results.remove(id);
        launched.remove(id);
        if (world.model.nodes().contains(target.node())) {
            world.clusterOf(target.node()).forget(target, id);
        }
    }

    @Override
    public synchronized CommandResult stop(Target target, String idPrefix) {
        requireEngine();
        if (!world.model.nodes().contains(target.node())) {
            return NotStarted.noSuchNode(target);
        }
        for (Job job : List.copyOf(jobs.values())) {
            if (job.target().equals(target) && job.command().id().startsWith(idPrefix)) {
                jobs.remove(job.command().id());
                story.accept(target.node() + ": the stalled command is killed");
                if (isPatch(job.command())) {
                    judge.patchKilled(target.node(), job.sending());
                }
            }
        }
        return world.clusterOf(target.node()).stop(target, idPrefix);
    }

    /** For each change of this run that still works, the words that say so. */
    synchronized List<String> busyFor(String run) {
        return jobs.values().stream()
                .filter(job -> job.sending().step().run().equals(run) && job.works())
                .map(job -> job.command().id().contains("vm-shutdown") ? "asked to shut down" : "running")
                .toList();
    }
}
