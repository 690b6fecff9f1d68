package io.quiesce.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.story.Fault;
import java.time.Duration;
import java.time.Instant;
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
        UNAPPROVED
    }

    /** Five minutes for a run to yield, and time for the shutdown. */
    private static final Duration BATTERY = Duration.ofMinutes(15);

    /** From then on a lower tier of the site may begin, since its inventory gives it ten minutes. */
    private static final Duration LAST_MOMENT = Duration.ofMinutes(4);

    private static final int POLLS = 3;

    private final Stage stage;
    private final Trial trial;
    private final Set<String> absent = new HashSet<>();

    private Optional<Instant> since = Optional.empty();
    private Kind kind = Kind.UNAPPROVED;
    private boolean hasStruck;
    private boolean isApproved;
    private boolean isRestarting;

    Blackout(Stage stage, Trial trial) {
        this.stage = stage;
        this.trial = trial;
    }

    void strike(Kind wanted) {
        if (isOn()) {
            return;
        }
        kind = wanted;
        hasStruck = true;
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

    boolean isOn() {
        return since.isPresent();
    }

    /** Whether go-on may leave this node on, because it was silent, being patched or without root on battery. */
    boolean mayLeaveOut(String node) {
        return absent.contains(node);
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
                            || trial.world.clusterOf(node).has(node, Fault.NOT_ROOT))
                    .forEach(absent::add);
        }
    }

    void changed(String change) {
        isRestarting |= hasStruck && change.startsWith("power-on");
    }

    /** Called at each moment, before its disturbances. */
    void atMoment() {
        if (isOn() && kind == Kind.FLICKERS) {
            CompletableFuture.runAsync(this::end).join();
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
        Instant empty = since.orElseThrow().plus(BATTERY);
        stage.time.runUntil(() -> {
            poll();
            return !isOn()
                    || stage.column("select root_id from lease union select root_id from yielding_run")
                            .isEmpty()
                    || stage.clock.instant().isAfter(empty);
        });
        if (isOn()) {
            if (isApproved && !wasAborted.getAsBoolean()) {
                judge();
            }
            isRestarting = false;
            end();
        }
        poll();
    }

    private void judge() {
        List<String> on = trial.world.model.nodes().stream()
                .filter(node -> trial.world.isUp(node) && !trial.world.model.staysOn(node))
                .filter(node -> !mayLeaveOut(node) && !trial.world.wasSwitchedOnByOthers(node))
                .toList();
        if (on.isEmpty()) {
            return;
        }
        List<String> questions = stage.column("select task_def_key_ from act_ru_task");
        boolean waitsForData = questions.stream().anyMatch(task -> task.startsWith("Task_Decide"));
        JsonNode answer = stage.ups.report(name());
        trial.tell("the battery is empty, with %s on and the questions %s: %s"
                .formatted(on, questions, answer.path("text").asText()));
        boolean isNamedAsBlocked = answer.path("state").asText().equals("refused")
                && answer.path("text").asText().contains("plan")
                && !answer.path("text").asText().contains("as root");
        // another disturbance may have broken the shutdown itself, and then a person is asked
        boolean isBroken =
                trial.blows() > 1 && !stage.column("select root_id from lease").isEmpty();
        if (!waitsForData && !isNamedAsBlocked && !isBroken) {
            trial.report(new Violation("the battery ends with nodes on, and no cause is named", on.toString()));
        }
    }

    private void end() {
        since = Optional.empty();
        stage.ups.reportBack(name());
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
