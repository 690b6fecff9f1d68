package io.quiesce.simulation;

import io.quiesce.simulation.Wire.Mishap;
import io.quiesce.story.scripted.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Something that happens to a run. To add one, add a line to {@link #ALL} or to {@link Model#disturbances()}.
 *
 * @param action gets the node that the aim has selected
 * @param fault the fault of the scripted hosts that the action injects
 */
record Disturbance(String name, Aim aim, BiConsumer<Trial, String> action, Optional<Fault> fault) {

    /** Where the search tries a disturbance. */
    enum Aim {
        /** On the node that is worked on. */
        NODE,
        /** On that node's {@link Model#peer}. */
        PEER,
        /** On that node, and only while a workload of it is stopped. */
        STOPPED,
        /** On that node, and only while none is. */
        RUNNING,
        /** On the run as a whole, and so only at its first change and while a node reboots. */
        RUN,
        /** A fault that lasts, and so only at the first change of a run. */
        FIRST,
        /** Only before a flush, a patch, a reboot, a shutdown, a leave and the start of a guest. */
        GUARD,
        /** Like {@link #CHANGE}, but only once for a step that several stacks or drawn commands share. */
        TRANSPORT,
        /** On the next change, and so only before a step that sends one. */
        CHANGE,
        /** Only before the first plan of its kind. */
        PLAN,
        /** Only before the download of a patch. */
        DOWNLOAD,
        /** Only before a patch. */
        PATCH,
        /** On the node that a shutdown on battery works on. */
        BATTERY,
        /** On the first node of a series, between its turn and the next. */
        BETWEEN,
        /** Background life, which is no disturbance: with nothing else wrong, the run must not ask. */
        LIFE
    }

    static final Disturbance ABORT = new Disturbance("abort", Aim.NODE, (trial, node) -> trial.person.abort(true));

    static final Disturbance ABORT_OF_SERIES =
            new Disturbance("abort-of-series", Aim.RUN, (trial, node) -> trial.person.abort(false));

    static final Disturbance PAUSE = new Disturbance("pause", Aim.RUN, (trial, node) -> trial.terms.pauseSeries());

    static final List<Disturbance> ALL = List.of(
            onWorld("dies", Aim.NODE, World::kill),
            onWorld("peer-dies", Aim.PEER, World::kill),
            onWorld("hangs", Aim.NODE, World::hang).injecting(Fault.HANGS_IN_BOOT),
            onWorld("reboots", Aim.NODE, World::rebootOrSwitchOn),
            onWorld("application-crashes", Aim.RUNNING, World::crash),
            onWorld("peer-application-crashes", Aim.PEER, World::crash),
            onWorld("application-starts", Aim.STOPPED, World::startWorkloads),
            fault(Fault.FOREIGN_UPGRADE, Aim.GUARD),
            fault(Fault.UNREACHABLE, Aim.GUARD),
            fault(Fault.MIRROR_DOWN, Aim.DOWNLOAD),
            fault(Fault.PATCH_REMOVES_PACKAGE, Aim.DOWNLOAD),
            fault(Fault.PATCH_FAILS, Aim.PATCH),
            fault(Fault.IGNORES_POWER_OFF, Aim.FIRST),
            onChange("patch-starts-application", Aim.PATCH, Mishap.STARTS_WORKLOADS),
            onChange("command-stalls", Aim.CHANGE, Mishap.STALLS),
            onChange("command-fails", Aim.CHANGE, Mishap.FAILS),
            onChange("launch-is-lost", Aim.TRANSPORT, Mishap.LAUNCH_LOST),
            onChange("answer-is-lost", Aim.TRANSPORT, Mishap.ANSWER_LOST),
            onChange("engine-dies", Aim.CHANGE, Mishap.ENGINE_DIES),
            new Disturbance("inventory-changes", Aim.RUN, Trial::renameInInventory),
            new Disturbance("hold", Aim.RUN, Trial::hold),
            power("power-fails", Aim.NODE, Blackout.Kind.LASTS),
            power("power-flickers", Aim.RUN, Blackout.Kind.FLICKERS),
            power("power-fails-twice", Aim.RUN, Blackout.Kind.TWICE),
            power("power-fails-unapproved", Aim.RUN, Blackout.Kind.UNAPPROVED),
            new Disturbance(
                    "power-fails-without-root",
                    Aim.RUN,
                    (trial, node) -> trial.blackout.strikeWithoutRoot(trial.world.model.peer(node))),
            new Disturbance(
                    "power-fails-in-long-patch",
                    Aim.PATCH,
                    (trial, node) -> trial.blackout.strikeInPatch(Blackout.Kind.OUTLASTS_PATCH)),
            new Disturbance(
                    "power-runs-out-in-patch",
                    Aim.PATCH,
                    (trial, node) -> trial.blackout.strikeInPatch(Blackout.Kind.RUNS_OUT)),
            new Disturbance(
                    "power-runs-out-and-fails-again",
                    Aim.BATTERY,
                    (trial, node) -> trial.blackout.runOut(Duration.ofSeconds(30), true)),
            new Disturbance(
                    "power-runs-out-for-hours",
                    Aim.BATTERY,
                    (trial, node) -> trial.blackout.runOut(Duration.ofHours(2), false)),
            new Disturbance("hosts-die-one-by-one", Aim.BATTERY, (trial, node) -> trial.blackout.killOneByOne(node)),
            new Disturbance("engine-restarts", Aim.BATTERY, (trial, node) -> trial.blackout.restartEngine()),
            new Disturbance("power-returns", Aim.BATTERY, (trial, node) -> trial.person.comeBackWithThePower(true)),
            new Disturbance(
                    "power-returns-under-fsd", Aim.BATTERY, (trial, node) -> trial.person.comeBackWithThePower(false)),
            new Disturbance("engine-is-away", Aim.NODE, (trial, node) -> trial.terms.stayAway()),
            new Disturbance("engine-restarts-briefly", Aim.RUN, (trial, node) -> trial.terms.restartBriefly()),
            new Disturbance("backup-is-restored", Aim.RUN, (trial, node) -> trial.terms.restoreBackup()),
            new Disturbance("window-closes", Aim.RUN, (trial, node) -> trial.terms.closeWindow()),
            PAUSE,
            fault(Fault.APPLICATION_DOES_NOT_STOP, Aim.FIRST),
            fault(Fault.INHIBITOR, Aim.GUARD),
            onWorld("application-crashes-after-its-turn", Aim.BETWEEN, World::crash),
            ABORT,
            ABORT_OF_SERIES);

    Disturbance(String name, Aim aim, BiConsumer<Trial, String> action) {
        this(name, aim, action, Optional.empty());
    }

    Disturbance injecting(Fault injected) {
        return new Disturbance(name, aim, action, Optional.of(injected));
    }

    /** Whether the search tries it during a shutdown on battery. A lasting fault is tried only at the first step. */
    boolean isTriedOnBattery(boolean isFirst) {
        return aim == Aim.BATTERY
                || Set.of("dies", "peer-dies", "hangs").contains(name)
                || (isFirst && BatteryJudge.OF_ONE_HOST.contains(name));
    }

    /** A fault of the scripted hosts, which lasts until the person repairs it. */
    static Disturbance fault(Fault fault, Aim aim) {
        String name = fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return onWorld((aim == Aim.PEER ? "peer-" : "") + name, aim, (world, node) -> world.fault(node, fault))
                .injecting(fault);
    }

    /** These disturbances, and each of the faults at the first change of a run. */
    static List<Disturbance> withLasting(List<Disturbance> others, Fault... faults) {
        return Stream.concat(others.stream(), Stream.of(faults).map(fault -> fault(fault, Aim.FIRST)))
                .toList();
    }

    /** The world notes the outages that the action causes, and the person later ends them by {@link Model#restore}. */
    static Disturbance onWorld(String name, Aim aim, BiConsumer<World, String> action) {
        return new Disturbance(
                name, aim, (trial, node) -> trial.world.byOthers(() -> action.accept(trial.world, node)));
    }

    /** @param begin starts a tolerated or passing condition */
    static Disturbance life(String name, Consumer<Trial> begin) {
        return new Disturbance(name, Aim.LIFE, (trial, node) -> begin.accept(trial));
    }

    private static Disturbance onChange(String name, Aim aim, Mishap mishap) {
        return new Disturbance(name, aim, (trial, node) -> trial.wire.arm(mishap));
    }

    private static Disturbance power(String name, Aim aim, Blackout.Kind kind) {
        return new Disturbance(name, aim, (trial, node) -> trial.blackout.strike(kind));
    }
}
