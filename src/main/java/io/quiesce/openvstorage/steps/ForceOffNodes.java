package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.power.Power;
import io.quiesce.power.PowerState;
import io.quiesce.power.Switched;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.ConfirmedForce;
import io.quiesce.steps.Failures;
import io.quiesce.steps.OwnControllers;
import io.quiesce.steps.Sighting;
import io.quiesce.steps.StillThere;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Cutting the power allows a silent node to be switched on again. The decision covers only the nodes that were silent
 * when it was made.
 *
 * <p>The controller must be proved to be the node's own. A wrong controller would cut off a machine in service.
 */
@Described(
        name = "Cut off nodes",
        version = 2,
        text = "Takes the power from those of the chosen nodes that do not answer. Refuses unless the "
                + "last two decisions of the run are the choice force-off and its confirmation by another "
                + "person. A node that answers by now, or answered then, is left alone. If nothing proves that "
                + "a controller is the node's own, a person has to cut the power by hand.",
        parts = RestartSelection.class,
        destructive = true,
        plan = true,
        force = "force-off")
@Component
final class ForceOffNodes implements Step {

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final String SKIPPING = "These nodes stay as they are; the run goes on with the rest.";

    private final ApprovedPlan plans;
    private final ConfirmedForce force;
    private final Inventory inventory;
    private final StillThere stillThere;
    private final OwnControllers controllers;
    private final StartSettings settings;
    private final FanOut fanOut;
    private final Clock clock;

    ForceOffNodes(
            ApprovedPlan plans,
            ConfirmedForce force,
            Inventory inventory,
            StillThere stillThere,
            OwnControllers controllers,
            StartSettings settings,
            FanOut fanOut,
            Clock clock) {
        this.plans = plans;
        this.force = force;
        this.inventory = inventory;
        this.stillThere = stillThere;
        this.controllers = controllers;
        this.settings = settings;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        force.mustBeConfirmed(assignment, "force-off");
        Set<String> confirmed = force.silentNodes(assignment.rootId());
        List<Target> chosen = RestartSelection.of(
                        plans.of(assignment.rootId(), SurveyedRestart.class).plan(),
                        assignment.input("group"),
                        assignment.inputs().getOrDefault("position", ""))
                .stream()
                .filter(target -> confirmed.contains(target.node()))
                .toList();
        Map<Target, Sighting> silent = stillThere.silent(chosen, assignment.runner());
        if (silent.isEmpty()) {
            return Outcome.done();
        }
        Power power = new Power(assignment.runner());
        Map<Target, String> byHand = new TreeMap<>();
        Map<Target, String> notOff = new TreeMap<>();
        List<Target> toCut = new ArrayList<>();
        fanOut.over(silent.keySet(), target -> state(target, power)).forEach((target, state) -> {
            CutOff cutOff = CutOff.of(Objects.requireNonNull(silent.get(target)), state);
            if (cutOff instanceof CutOff.ByHand hand) {
                byHand.put(target, hand.why());
            } else if (cutOff instanceof CutOff.NotNow wait) {
                notOff.put(target, wait.why());
            } else if (cutOff instanceof CutOff.May) {
                toCut.add(target);
            }
        });
        byHand.putAll(controllers.notToCut(toCut, assignment.runner()));
        toCut.removeAll(byHand.keySet());
        // checking the controllers takes time, so spare any node that has come up meanwhile
        toCut.retainAll(stillThere.silent(toCut, assignment.runner()).keySet());
        if (!toCut.isEmpty()) {
            fanOut.over(toCut, target -> cutOff(target, power))
                    .forEach((target, why) -> why.ifPresent(text -> notOff.put(target, text)));
        }
        return outcome(assignment, byHand, notOff);
    }

    /** Waits only for the nodes in {@code notOff}. Waiting does not help the nodes in {@code byHand}. */
    private Outcome outcome(Assignment assignment, Map<Target, String> byHand, Map<Target, String> notOff) {
        if (byHand.isEmpty() && notOff.isEmpty()) {
            return Outcome.done();
        }
        if (!notOff.isEmpty()
                && Duration.between(assignment.since(), Instant.now(clock)).compareTo(settings.offWithin()) < 0) {
            return Outcome.again(PAUSE);
        }
        Map<Target, String> why = new TreeMap<>(byHand);
        why.putAll(notOff);
        return Outcome.failed(Failures.onNodes("Cut off nodes", why, SKIPPING));
    }

    /** Returns empty if Quiesce cannot cut the power of this node. */
    private Optional<PowerState> state(Target target, Power power) {
        return inventory
                .require(target.cluster())
                .node(target.node())
                .filter(Node::canBeCutOff)
                .map(node -> power.read(target));
    }

    /** Returns empty once the node's power is off, or else the reason why it may still be on. */
    private static Optional<String> cutOff(Target target, Power power) {
        Switched switched = power.forceOff(target);
        if (switched instanceof Switched.Refused refused) {
            return Optional.of("its power control refused to cut it off: " + refused.why());
        }
        if (switched instanceof Switched.NotSent notSent) {
            return Optional.of("its power control could not be asked: " + notSent.why());
        }
        return power.read(target) instanceof PowerState.Off
                ? Optional.empty()
                : Optional.of("its power is not off yet");
    }
}
