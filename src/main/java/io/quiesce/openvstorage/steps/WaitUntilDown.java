package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.plan.Naming;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.DrainSettings;
import io.quiesce.steps.Failures;
import io.quiesce.steps.OwnControllers;
import io.quiesce.steps.Pauses;
import io.quiesce.steps.Sighting;
import io.quiesce.steps.StillThere;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Polls with {@link Outcome#again}, which holds no thread between two looks. A timer in the diagram would fire up to a
 * quarter of a second late. The diagram needs no loop, because no person decides anything between two looks.
 */
@Described(
        name = "Wait until nodes are down",
        version = 2,
        text = "The step waits until none of the chosen nodes answers any more. If the power control of "
                + "a node can be read, its power must be off too. The step looks less and less often. It "
                + "waits as long as the setting quiesce.drain.down-within says.",
        parts = PowerOffSelection.class,
        needs = "powerOffNodes")
@Component
final class WaitUntilDown implements Step {

    private static final Duration SHORTEST = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofSeconds(2);

    private final ApprovedPlan plans;
    private final ShutdownRecords records;
    private final DrainSettings settings;
    private final StillThere stillThere;
    private final OwnControllers controllers;
    private final Transcript transcript;
    private final Clock clock;

    WaitUntilDown(
            ApprovedPlan plans,
            ShutdownRecords records,
            DrainSettings settings,
            StillThere stillThere,
            OwnControllers controllers,
            Transcript transcript,
            Clock clock) {
        this.plans = plans;
        this.records = records;
        this.settings = settings;
        this.stillThere = stillThere;
        this.controllers = controllers;
        this.transcript = transcript;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        ShutdownPlan plan =
                plans.of(assignment.rootId(), SurveyedShutdown.class).plan();
        List<Target> waitedFor = PowerOffSelection.stillOn(plan, records.of(assignment.rootId()), assignment).stream()
                .map(node -> new Target(plan.cluster(), node.node()))
                .toList();
        Map<Target, Sighting> up = waitedFor.isEmpty() ? Map.of() : lookAt(waitedFor, assignment);
        if (up.isEmpty()) {
            return Outcome.done();
        }
        boolean allLockedOut = up.values().stream().allMatch(Sighting::isLockedOut);
        if (!allLockedOut && waited(assignment).compareTo(settings.downWithin()) < 0) {
            return Outcome.again(pause(waited(assignment)));
        }
        records.change(assignment.rootId(), before -> before.withFailed(names(up)));
        if (allLockedOut) {
            // a brief loss of the controller's connection can look like a refused login, so retry a few times
            return Outcome.disturbed(failure(up, waited(assignment)));
        }
        up.forEach((target, sighting) -> note(assignment, target, sighting));
        return Outcome.failed(failure(up, waited(assignment)));
    }

    /** Records the nodes that are down, and returns the others. */
    private Map<Target, Sighting> lookAt(List<Target> waitedFor, Assignment assignment) {
        Map<Target, Sighting> up = new TreeMap<>();
        stillThere.ask(waitedFor, assignment.runner()).forEach((target, sighting) -> {
            if (sighting.isDown()) {
                note(assignment, target, sighting);
                records.change(assignment.rootId(), before -> before.withStopped(target.node(), Instant.now(clock)));
                controllers.wentOff(assignment.rootId(), target, assignment.runner());
            } else {
                up.put(target, sighting);
            }
        });
        return up;
    }

    private Failure failure(Map<Target, Sighting> up, Duration waited) {
        Map<Target, String> reasons = new TreeMap<>();
        up.forEach((target, sighting) -> reasons.put(target, sighting.notDown(waited)));
        Failure failure =
                Failures.onNodes(name(), reasons, "These nodes stay as they are; the run goes on with the rest.");
        List<String> lockedOut = lockedOut(up);
        return lockedOut.isEmpty()
                ? failure.withNotDown(names(up))
                : failure.adding(
                        "Quiesce cannot log in to the power control of %s. Correct the login there or in the inventory, then retry."
                                .formatted(Naming.all(lockedOut)));
    }

    private static List<String> names(Map<Target, Sighting> nodes) {
        return nodes.keySet().stream().map(Target::node).toList();
    }

    /** Returns the nodes whose power control refuses the login. Only a person can find out their state. */
    static List<String> lockedOut(Map<Target, Sighting> up) {
        return up.entrySet().stream()
                .filter(node -> node.getValue().isLockedOut())
                .map(node -> node.getKey().node())
                .toList();
    }

    /** Notes in the transcript how the answer of the power control was read. The probe already has its own line. */
    private void note(Assignment assignment, Target target, Sighting sighting) {
        sighting.bothSides().ifPresent(text -> transcript.note(assignment.rootId(), target.node() + ": " + text));
    }

    private Duration waited(Assignment assignment) {
        return Duration.between(assignment.since(), Instant.now(clock));
    }

    /** A tenth of the time waited so far, within bounds: a node that goes down is noticed soon, and not hammered. */
    static Duration pause(Duration waited) {
        return Pauses.after(waited, SHORTEST, LONGEST);
    }
}
