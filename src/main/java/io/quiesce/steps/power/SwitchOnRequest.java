package io.quiesce.steps.power;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.SwitchResult;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.machines.RebootDetector;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Switches on silent, powered-off nodes through their BMCs. */
@Component
public final class SwitchOnRequest {

    private final PresenceProbe presenceProbe;
    private final BmcVerifier bmcs;
    private final RebootDetector rebootDetector;

    SwitchOnRequest(PresenceProbe presenceProbe, BmcVerifier bmcs, RebootDetector rebootDetector) {
        this.presenceProbe = presenceProbe;
        this.bmcs = bmcs;
        this.rebootDetector = rebootDetector;
    }

    /**
     * The outcome for one node.
     *
     * @param underWay whether it may come up without anybody's help
     * @param remark what the BMC said, as the end of a sentence
     */
    public record SwitchOnProgress(boolean underWay, String remark) {}

    /** Switches on the nodes that need it and returns an outcome for every target. The targets may be empty. */
    public Map<Target, SwitchOnProgress> send(Run run, Collection<Target> targets) {
        Map<Target, SwitchOnProgress> progress = new TreeMap<>();
        if (targets.isEmpty()) {
            return progress;
        }
        CommandRunner runner = run.runner();
        Map<Target, Sighting> sightings = presenceProbe.ask(targets, runner);
        sightings.forEach((target, sighting) -> {
            if (!sighting.answers()) {
                rebootDetector.awaitBoot(run, target.node());
            }
        });
        List<Target> off = sightings.entrySet().stream()
                .filter(entry -> entry.getValue().isProvedOff())
                .map(Map.Entry::getKey)
                .toList();
        bmcs.beforeChange(run, off);
        Map<Target, String> byHand = bmcs.powerOnRefusals(off, runner);
        byHand.forEach((target, why) -> progress.put(target, new SwitchOnProgress(false, why)));
        List<Target> allowed =
                targets.stream().filter(target -> !byHand.containsKey(target)).toList();
        Cluster cluster = run.cluster();
        progress.putAll(
                run.nodes(allowed).ifAny().ask(target -> switchOn(cluster, target, sightings.get(target), runner)));
        return progress;
    }

    private static SwitchOnProgress switchOn(
            Cluster cluster, Target target, @Nullable Sighting sighting, CommandRunner runner) {
        if (sighting != null && sighting.presence() == NodePresence.UP) {
            return new SwitchOnProgress(true, sighting.bothSides().orElse(""));
        }
        Node node = cluster.node(target.node()).orElseThrow();
        if (!node.canBeSwitchedOn()) {
            return new SwitchOnProgress(false, "it has no BMC that can power it on, so it needs a manual power-on");
        }
        SwitchResult switchResult = new Power(runner).switchOn(target);
        if (switchResult instanceof SwitchResult.SwitchRefused refused) {
            return new SwitchOnProgress(false, "its BMC refused to power it on: " + refused.why());
        }
        if (switchResult instanceof SwitchResult.NotSent notSent) {
            return new SwitchOnProgress(false, "its BMC could not be queried: " + notSent.why());
        }
        if (switchResult instanceof SwitchResult.Unclear unclear) {
            return new SwitchOnProgress(true, "its BMC may not have received the request: " + unclear.why());
        }
        return new SwitchOnProgress(true, "its BMC was asked to power it on");
    }
}
