package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SwitchResult;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.BmcVerifier;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Cuts the power of silent nodes. The caller must have checked that two people confirmed it. */
@Component
record PowerCut(PresenceProbe presenceProbe, BmcVerifier bmcs) {

    /** The nodes that may still have power, each with the reason. Waiting helps only those in {@code notYet}. */
    record StillPowered(Map<Target, String> byHand, Map<Target, String> notYet) {}

    StillPowered cutSilentNodes(List<Target> targets, Run run) {
        StillPowered powered = new StillPowered(new TreeMap<>(), new TreeMap<>());
        Map<Target, Sighting> silent = presenceProbe.silentNodes(targets, run.runner());
        if (silent.isEmpty()) {
            return powered;
        }
        Power power = new Power(run.runner());
        List<Target> toCut = candidates(silent, power, powered, run);
        powered.byHand().putAll(bmcs.powerOffRefusals(toCut, run.runner()));
        toCut.removeAll(powered.byHand().keySet());
        // checking the BMCs takes time, so spare any node that has come up meanwhile
        toCut.retainAll(presenceProbe.silentNodes(toCut, run.runner()).keySet());
        run.nodes(toCut)
                .ifAny()
                .ask(target -> cutOff(target, power))
                .forEach((target, why) -> why.ifPresent(text -> powered.notYet().put(target, text)));
        return powered;
    }

    /** Returns the nodes that {@link PowerCutVerdict} allows to cut. Adds those with an obstacle to {@code powered}. */
    private static List<Target> candidates(Map<Target, Sighting> silent, Power power, StillPowered powered, Run run) {
        Cluster cluster = run.cluster();
        List<Target> candidates = new ArrayList<>();
        run.nodes(silent.keySet()).ask(target -> state(cluster, target, power)).forEach((target, state) -> {
            PowerCutVerdict powerCutVerdict = PowerCutVerdict.of(Objects.requireNonNull(silent.get(target)), state);
            if (powerCutVerdict instanceof PowerCutVerdict.OnlyByHand byHand) {
                powered.byHand().put(target, byHand.why());
            } else if (powerCutVerdict instanceof PowerCutVerdict.NotNow notNow) {
                powered.notYet().put(target, notNow.why());
            } else if (powerCutVerdict instanceof PowerCutVerdict.MayBeCut) {
                candidates.add(target);
            }
        });
        return candidates;
    }

    /** Returns empty if Quiesce cannot cut the power of this node. */
    private static Optional<PowerState> state(Cluster cluster, Target target, Power power) {
        return cluster.node(target.node()).filter(Node::canBeCutOff).map(node -> power.read(target));
    }

    /** Returns empty once the node's power is off, or else the reason why it may still be on. */
    private static Optional<String> cutOff(Target target, Power power) {
        SwitchResult switchResult = power.forceOff(target);
        if (switchResult instanceof SwitchResult.SwitchRefused refused) {
            return Optional.of("its BMC refused to power it off: " + refused.why());
        }
        if (switchResult instanceof SwitchResult.NotSent notSent) {
            return Optional.of("its BMC could not be queried: " + notSent.why());
        }
        return power.read(target) instanceof PowerState.Off
                ? Optional.empty()
                : Optional.of("its power is not off yet");
    }
}
