package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.BMC_LOGIN_REFUSED;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.SentShutdowns;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.machines.RebootDetector;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/**
 * Waits for nodes to go off or to come up, in every stack. Each call probes once; steps repeat it with {@link
 * Outcome#again}, which holds no thread. {@link Sighting} decides what counts as down.
 */
@Component
public final class PowerWait {

    private static final String SKIPPING = "These nodes stay as they are; the run continues with the rest.";

    private final PresenceProbe presenceProbe;
    private final BmcVerifier bmcs;
    private final RebootDetector rebootDetector;
    private final DrainSettings settings;
    private final SentShutdowns shutdowns;

    public PowerWait(
            PresenceProbe presenceProbe,
            BmcVerifier bmcs,
            RebootDetector rebootDetector,
            DrainSettings settings,
            SentShutdowns shutdowns) {
        this.presenceProbe = presenceProbe;
        this.bmcs = bmcs;
        this.rebootDetector = rebootDetector;
        this.settings = settings;
        this.shutdowns = shutdowns;
    }

    /**
     * Probes nodes that the run has asked to shut down. For each that is down, records the shutdown and closes its
     * entry in {@link SentShutdowns}.
     *
     * @param step the step name to use in a failure
     * @param wentOff called for each node that is down
     * @return another round or a failure; empty once all nodes are down
     */
    public Optional<Outcome> untilOff(Run run, String step, List<Target> targets, Consumer<Target> wentOff) {
        Map<Target, Sighting> up = new TreeMap<>();
        probe(run, targets).forEach((target, sighting) -> {
            if (sighting.isDown()) {
                note(run, target, sighting);
                SentShutdowns.close(run, target);
                presenceProbe.recordShutdown(target);
                wentOff.accept(target);
                bmcs.wentOff(run, target);
            } else {
                up.put(target, sighting);
            }
        });
        Optional<Outcome> outcome = up.isEmpty() ? Optional.empty() : Optional.of(notOffYet(run, step, up));
        Map<Target, String> awaited = new TreeMap<>();
        if (outcome.orElse(null) instanceof Outcome.Again) {
            up.forEach((target, sighting) -> awaited.put(target, "it is still " + sighting.state()));
        }
        Waits.showNodes(run, "nodes", awaited);
        return outcome;
    }

    private Outcome notOffYet(Run run, String step, Map<Target, Sighting> up) {
        Duration waited = run.waited();
        if (up.values().stream().allMatch(Sighting::isLockedOut)) {
            // a brief loss of the BMC's connection can look like a refused login, so retry a few times
            return Outcome.transientFailure(failure(step, up, waited));
        }
        if (waited.compareTo(settings.downWithin()) < 0) {
            return Outcome.again(pauseUntilOff(waited));
        }
        up.forEach((target, sighting) -> note(run, target, sighting));
        return Outcome.failed(failure(step, up, waited));
    }

    private static Failure failure(String step, Map<Target, Sighting> up, Duration waited) {
        Map<Target, String> reasons = new TreeMap<>();
        up.forEach((target, sighting) -> reasons.put(target, sighting.notDown(waited)));

        List<String> lockedOut = up.entrySet().stream()
                .filter(node -> node.getValue().isLockedOut())
                .map(node -> node.getKey().node())
                .toList();
        Failure failure =
                Failures.onNodes(lockedOut.isEmpty() ? NODE_NOT_DOWN : BMC_LOGIN_REFUSED, step, reasons, SKIPPING);
        return lockedOut.isEmpty()
                ? failure.withNotDown(failure.objects())
                : failure.withSentence(
                        "Quiesce cannot log in to the BMC of %s. Correct the login there or in the inventory, then retry."
                                .formatted(Naming.all(lockedOut)));
    }

    /** Probes nodes that should come up. Returns those that do not answer yet, each with what is known of it. */
    public Map<Target, String> notUpYet(Run run, List<Target> targets) {
        Map<Target, String> silent = new TreeMap<>();
        probe(run, targets).forEach((target, sighting) -> {
            if (sighting.answers()) {
                bmcs.cameUp(run, target);
                rebootDetector.cameUp(run, target);
            } else {
                rebootDetector.awaitBoot(run, target.node());
                silent.put(target, sighting.notUp());
            }
        });
        shutdowns.refresh(
                run,
                targets.stream()
                        .filter(target -> !silent.containsKey(target))
                        .map(Target::node)
                        .toList());
        return silent;
    }

    private Map<Target, Sighting> probe(Run run, List<Target> targets) {
        return targets.isEmpty() ? Map.of() : presenceProbe.ask(targets, run.runner());
    }

    /** Notes how the answer of the BMC was read. The probe has its own line in the transcript. */
    private void note(Run run, Target target, Sighting sighting) {
        sighting.bothSides().ifPresent(text -> run.note(target.node() + ": " + text));
    }

    public static Duration pauseUntilOff(Duration waited) {
        return Pauses.after(waited, Duration.ofMillis(500), Duration.ofSeconds(2));
    }

    public static Duration pauseUntilUp(Duration waited) {
        return Pauses.after(waited, Duration.ofMillis(500), Duration.ofSeconds(15));
    }
}
