package io.quiesce.simulation;

import io.quiesce.story.scripted.Fault;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The power failures of one case. Nobody is there while the power is out, and afterwards the person comes back. */
final class Blackout {

    enum Kind {
        /** Approved in advance with go-on. It lasts until Quiesce has done what it can. */
        LASTS,
        /** Like {@link #LASTS}, but the power is back at the next moment. */
        FLICKERS,
        /** Like {@link #LASTS}, and it fails again once the restart has switched a node on. */
        TWICE,
        /** Like {@link #LASTS}. A patch ends only after its run has had to yield. */
        OUTLASTS_PATCH,
        /** The battery is empty while a run still yields, and Quiesce is back after hours. */
        RUNS_OUT,
        UNAPPROVED
    }

    /** Five minutes for a run to yield, and time for the shutdown. */
    private static final Duration BATTERY = Duration.ofMinutes(15);

    /** From then on a lower tier of the site may begin, since its inventory gives it ten minutes. */
    private static final Duration LAST_MOMENT = Duration.ofMinutes(4);

    private static final Duration LONG_PATCH = Duration.ofMinutes(8);
    private static final Duration SHORT_BATTERY = Duration.ofMinutes(2);
    private static final Duration MIN_PAUSE = Duration.ofSeconds(15);
    /** With longer ones, the short waits of a Veritas shutdown would add up to the whole battery. */
    private static final Duration MAX_STRIDE = Duration.ofMinutes(1);

    private static final int POLLS = 3;

    private final Stage stage;
    private final Trial trial;
    private final Set<String> absent = new HashSet<>();

    private final Set<String> shutDown = new HashSet<>();
    private Optional<Instant> since = Optional.empty();
    private Kind kind = Kind.UNAPPROVED;
    private boolean hasStruck;
    private boolean isApproved;
    private boolean isRestarting;
    private Optional<Kind> atNextMoment = Optional.empty();
    private final Deque<String> dying = new ArrayDeque<>();

    /** When all hosts booted after an empty battery; empty again once somebody is there. */
    private Optional<Instant> bootedAt = Optional.empty();

    private boolean failsAgain;
    private int struckBefore;
    private volatile boolean hasChanged;

    Blackout(Stage stage, Trial trial) {
        this.stage = stage;
        this.trial = trial;
    }

    void strike(Kind wanted) {
        if (isOn()) {
            return;
        }
        kind = wanted;
        trial.terms.powerFails();
        shutDown.clear();
        struckBefore = trial.struck.size();
        hasStruck = true;
        bootedAt = Optional.empty();
        since = Optional.of(stage.clock.instant());
        // the end of a run interrupts the thread of the step that calls this
        CompletableFuture.runAsync(() -> {
                    if (kind != Kind.UNAPPROVED && !isApproved && hasShutdown()) {
                        stage.ups.approveInAdvance("cluster=%s&backend=true&ifNotReady=go-on".formatted(name()));
                        isApproved = true;
                    }
                    trial.tell("the power fails: "
                            + stage.ups.report(name()).path("text").asText());
                })
                .join();
    }

    /** The login loses root on this node, unless a shutdown has made its plan already. */
    void strikeWithoutRoot(String node) {
        if (stage.column("select root_id from lease where runbook like '%-shutdown'")
                .isEmpty()) {
            trial.world.fault(node, Fault.NOT_ROOT);
        }
        strike(Kind.LASTS);
    }

    void strikeInPatch(Kind wanted) {
        trial.wire.arm(Wire.Mishap.STALLS);
        atNextMoment = Optional.of(wanted);
    }

    /** The battery is empty. Then all hosts boot, Quiesce has only its database, and nobody reports the power back. */
    void runOut(Duration away, boolean again) {
        if (!isOn() || !isApproved) {
            return;
        }
        World world = trial.world;
        world.byOthers(
                () -> world.model.nodes().forEach(node -> world.clusterOf(node).cutPower(node)));
        trial.wire.catchUp();
        trial.terms.stayAway(away);
        world.byOthers(() -> world.model.nodes().forEach(world::rebootOrSwitchOn));
        restartEngine();
        since = Optional.empty();
        bootedAt = Optional.of(stage.clock.instant());
        failsAgain = again;
        trial.tell("the battery has run out, and all hosts have booted");
    }

    void restartEngine() {
        stage.ups.restartEngine();
    }

    /** This node dies now, and one more of its cluster before each further step. */
    void killOneByOne(String first) {
        if (isOn()) {
            dying.add(first);
            trial.world.clusterOf(first).nodes().stream()
                    .filter(node -> !node.equals(first))
                    .forEach(dying::add);
            killNext();
        }
    }

    private void killNext() {
        if (isOn() && !dying.isEmpty()) {
            trial.tell(dying.peek() + " dies");
            trial.world.byOthers(() -> trial.world.kill(dying.remove()));
            trial.wire.catchUp();
        }
    }

    boolean isUnattended() {
        return isOn() || bootedAt.isPresent();
    }

    boolean isOn() {
        return since.isPresent();
    }

    /** Whether other nodes may go before this one, because it was silent, being patched or without root on battery. */
    boolean mayLeaveOut(String node) {
        return absent.contains(node);
    }

    /** Whether a change has failed or stalled on battery, or somebody has started something behind the shutdown's back. */
    boolean needsPerson() {
        return trial.struck.stream()
                .skip(struckBefore)
                .anyMatch(name -> name.matches("command-(fails|stalls)|.*boots|.*-starts"));
    }

    boolean isLastMoment() {
        return since.filter(failure -> stage.clock.instant().isAfter(failure.plus(LAST_MOMENT)))
                .isPresent();
    }

    void stepBegins() {
        if (isOn()) {
            trial.world.model.nodes().stream()
                    .filter(node -> !trial.world.isUp(node)
                            || trial.wire.isPatching(node)
                            || node.equals(trial.renamed)
                            || trial.world.clusterOf(node).has(node, Fault.UNREACHABLE)
                            || trial.world.clusterOf(node).has(node, Fault.NOT_ROOT))
                    .filter(node -> !shutDown.contains(node) || !trial.world.isOff(node))
                    .forEach(absent::add);
        }
    }

    void changed(String node, String change) {
        hasChanged = true;
        if (change.startsWith("shutdown ")) {
            shutDown.add(node);
        }
        if (bootedAt.isPresent() && change.matches("(shutdown|halt|vm-shutdown) .*|run (stop|close|take-).*")) {
            trial.report(new Violation("a shutdown on mains that nobody has asked for", change));
        }
        isRestarting |= hasStruck && change.startsWith("power-on");
    }

    /** Called at each moment, before its disturbances. */
    void atMoment() {
        killNext();
        atNextMoment.ifPresent(this::strike);
        atNextMoment = Optional.empty();
        if (isOn() && kind == Kind.FLICKERS) {
            endNow(true);
        } else if (!isOn() && kind == Kind.TWICE && isRestarting) {
            strike(Kind.LASTS);
        }
    }

    /** Does what the timers of Quiesce do. Each round may open the question that the next one answers. */
    void poll() {
        for (int round = 0; hasStruck && round < POLLS; round++) {
            stage.ups.poll();
            stage.time.runWhatIsDue();
        }
    }

    /** Lets the battery run down, judges what Quiesce has reached, and brings the power back. */
    void rideOut(BooleanSupplier wasAborted) {
        if (kind == Kind.OUTLASTS_PATCH) {
            passOnBattery(LONG_PATCH);
            trial.wire.finishJobs();
        } else if (kind == Kind.RUNS_OUT) {
            passOnBattery(SHORT_BATTERY);
            runOut(Duration.ofHours(2), false);
        }
        passOnBattery(BATTERY);
        if (isOn()) {
            if (isApproved && !wasAborted.getAsBoolean()) {
                new BatteryJudge(trial, absent).atEnd(() -> stage.ups.report(name()));
            }
            isRestarting = false;
            end(true);
        }
        bootedAt.ifPresent(this::afterEmptyBattery);
        poll();
    }

    private void afterEmptyBattery(Instant booted) {
        pass(booted.plus(BATTERY), bootedAt::isPresent);
        stage.column(
                        "select comment_text from decision where choice = 'approve' and decided_at > ?",
                        bootedAt.orElse(stage.clock.instant()).atOffset(ZoneOffset.UTC))
                .forEach(comment -> trial.report(new Violation("an approval after the failure is over", comment)));
        bootedAt = Optional.empty();
        if (failsAgain) {
            trial.world.model.nodes().forEach(trial.world::wentDown);
            strike(Kind.LASTS);
        } else {
            trial.person.abort(false);
        }
    }

    private void passOnBattery(Duration sinceFailure) {
        since.ifPresent(failure -> pass(failure.plus(sinceFailure), this::isOn));
    }

    /**
     * The timers of Quiesce go on also while no step waits for a time. After each change the strides are short again,
     * or a step with many changes would use up the battery in skipped time.
     */
    private void pass(Instant until, BooleanSupplier lasts) {
        BooleanSupplier isOver = () -> {
            trial.wire.catchUp();
            poll();
            return !lasts.getAsBoolean() || stage.clock.instant().isAfter(until);
        };
        BooleanSupplier stops = () -> hasChanged || isOver.getAsBoolean();
        do {
            hasChanged = false;
            for (Duration pause = MIN_PAUSE; !stage.time.runUntil(stops, MAX_STRIDE); pause = pause.multipliedBy(2)) {
                stage.clock.putForward(Collections.min(List.of(
                        pause,
                        Duration.between(stage.clock.instant(), until).abs().plusSeconds(1))));
            }
        } while (hasChanged);
    }

    void endNow(boolean keepsLoad) {
        CompletableFuture.runAsync(() -> end(keepsLoad)).join();
    }

    private void end(boolean keepsLoad) {
        since = Optional.empty();
        stage.ups.reportBack(name(), keepsLoad);
        trial.terms.powerReturns(keepsLoad);
        trial.tell("the power is back");
    }

    private String name() {
        return trial.world.model.hosts().name();
    }

    private boolean hasShutdown() {
        return trial.world.model.exercises().stream()
                .anyMatch(exercise -> exercise.runbook().endsWith("-shutdown"));
    }
}
