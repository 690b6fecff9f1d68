package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SystemUuid;
import io.quiesce.run.lock.BmcIdentities;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.VerifiedBmc;
import io.quiesce.run.step.Run;
import io.quiesce.steps.machines.PowerChange.ObservedPower;
import io.quiesce.steps.support.RunScope;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Verifies that each BMC in the inventory belongs to its node. The check runs for each plan, and again before power is
 * cut. {@link BmcOwnership} defines what counts as proof.
 */
@Component
public final class BmcVerifier {

    private final BmcProbe bmcProbe;
    private final BmcIdentities bmcs;
    private final Inventory inventory;
    private final ClusterLocks locks;

    BmcVerifier(BmcProbe bmcProbe, BmcIdentities bmcs, Inventory inventory, ClusterLocks locks) {
        this.bmcProbe = bmcProbe;
        this.bmcs = bmcs;
        this.inventory = inventory;
        this.locks = locks;
    }

    /** Stores the identities of the nodes, so that their BMCs can be verified when the nodes are silent. */
    public void saveIdentities(String cluster, CommandRunner runner) {
        List<Target> withBmc = nodes(cluster).stream().filter(this::hasBmc).toList();
        if (!withBmc.isEmpty()) {
            bmcProbe.remember(withBmc, runner);
        }
    }

    public List<Finding> beforeShutdown(String cluster, CommandRunner runner) {
        return findings(cluster, nodes(cluster), runner).forShutdown();
    }

    public List<Finding> beforeRestart(String cluster, CommandRunner runner) {
        return findings(cluster, nodes(cluster), runner).forRestart();
    }

    /**
     * Probes the whole cluster and returns the targets whose power a person must cut. The caller may cut the others.
     *
     * @return the reason for each node, as the end of a sentence
     */
    public Map<Target, String> powerOffRefusals(Collection<Target> targets, CommandRunner runner) {
        if (targets.isEmpty()) {
            return Map.of();
        }
        String cluster = targets.iterator().next().cluster();
        BmcFindings findings = findings(cluster, nodes(cluster), runner);
        Map<Target, String> why = new TreeMap<>();
        targets.forEach(target -> findings.powerOffRefusal(target).ifPresent(text -> why.put(target, text)));
        return why;
    }

    /**
     * Probes only the targets and returns those that a person must switch on. The caller may switch on the others.
     *
     * @return the reason for each node, as the end of a sentence
     */
    public Map<Target, String> powerOnRefusals(Collection<Target> targets, CommandRunner runner) {
        if (targets.isEmpty()) {
            return Map.of();
        }
        BmcFindings findings = findings(targets.iterator().next().cluster(), targets, runner);
        Map<Target, String> why = new TreeMap<>();
        targets.forEach(target -> findings.powerOnRefusal(target).ifPresent(text -> why.put(target, text)));
        return why;
    }

    /**
     * Stores the power state of all nodes before a run switches one, to see later which BMC follows that node. Stores
     * nothing if several nodes are switched, the BMC is already proved, or another run holds a cluster lock.
     */
    public void beforeChange(Run run, Collection<Target> switched) {
        bmcs.savePowerBefore(run.id(), Map.of());
        if (switched.size() != 1 || locks.findAll().size() > 1) {
            return;
        }
        Target target = switched.iterator().next();
        if (!hasBmc(target) || isProved(target, run.runner())) {
            return;
        }
        Map<String, String> power = new TreeMap<>();
        PowerChange.byNode(probe(target.cluster(), run.runner()))
                .forEach((node, state) -> power.put(node, state.name()));
        bmcs.savePowerBefore(run.id(), power);
    }

    /** Probes again after a node has gone off. Records the proof if the change proves its BMC. */
    public void wentOff(Run run, Target target) {
        proveByChange(run, target, ObservedPower.ON);
    }

    /** Probes again after a node has come up. Records the proof if the change proves its BMC. */
    public void cameUp(Run run, Target target) {
        proveByChange(run, target, ObservedPower.OFF);
    }

    private void proveByChange(Run run, Target target, ObservedPower was) {
        Map<String, ObservedPower> before = new TreeMap<>();
        bmcs.findPowerBefore(run.id()).forEach((node, state) -> before.put(node, ObservedPower.valueOf(state)));
        if (before.get(target.node()) != was) {
            return;
        }
        bmcs.savePowerBefore(run.id(), Map.of());
        List<BmcObservation> now = probe(target.cluster(), run.runner());
        if (locks.findAll().size() <= 1 && PowerChange.proves(target, before, PowerChange.byNode(now))) {
            now.stream().filter(node -> node.node().equals(target)).forEach(node -> keepProof(run, node));
        }
    }

    private void keepProof(Run run, BmcObservation node) {
        Target target = node.node();
        String uuid = node.bmcUuid().map(SystemUuid::text).orElse("");
        bmcs.saveProof(target.cluster(), target.node(), new VerifiedBmc(node.bmcAddress(), uuid));
        run.note("%s: the BMC at %s is verified, since its power state changed with this node alone"
                .formatted(target.node(), node.bmcAddress()));
    }

    private boolean isProved(Target target, CommandRunner runner) {
        return BmcOwnership.determineAll(bmcProbe.probe(List.of(target), runner))
                        .get(target)
                instanceof BmcOwnership.Own;
    }

    /** Probes the given nodes, and revokes each stored proof in this cluster that is now contradicted. */
    private BmcFindings findings(String cluster, Collection<Target> asked, CommandRunner runner) {
        List<BmcObservation> seen = bmcProbe.probe(asked, runner);
        Map<Target, BmcOwnership> ownerships = BmcOwnership.determineAll(seen);
        ownerships.keySet().removeIf(target -> !target.cluster().equals(cluster));
        Map<Target, String> addresses = new TreeMap<>();
        Map<Target, String> whyPowerUnknown = new TreeMap<>();
        seen.forEach(node -> {
            addresses.put(node.node(), node.bmcAddress());
            if (node.power().orElse(null) instanceof PowerState.PowerUnknown unknown) {
                whyPowerUnknown.put(node.node(), unknown.why());
            }
        });
        ownerships.forEach((target, ownership) -> {
            if (ownership instanceof BmcOwnership.Contradicted) {
                bmcs.saveProof(target.cluster(), target.node(), VerifiedBmc.NONE);
            }
        });
        return new BmcFindings(cluster, ownerships, addresses, whyPowerUnknown);
    }

    private List<BmcObservation> probe(String cluster, CommandRunner runner) {
        return bmcProbe.probe(nodes(cluster), runner).stream()
                .filter(node -> node.node().cluster().equals(cluster))
                .toList();
    }

    private List<Target> nodes(String cluster) {
        return RunScope.allTargets(inventory.require(cluster));
    }

    private boolean hasBmc(Target target) {
        Cluster cluster = inventory.require(target.cluster());
        return cluster.node(target.node()).filter(Node::canShowItsPower).isPresent();
    }
}
