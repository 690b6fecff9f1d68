package io.quiesce.steps.machines;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.steps.machines.BmcOwnership.Contradicted;
import io.quiesce.steps.machines.BmcOwnership.OfAnother;
import io.quiesce.steps.machines.BmcOwnership.Own;
import io.quiesce.steps.machines.BmcOwnership.Unproved;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns the ownership of a cluster's BMCs into findings. Pure.
 *
 * @param ownerships the verdict on each node's BMC
 * @param addresses the address of each node's BMC
 * @param silent the reason for each BMC that was asked and reported no power state
 */
record BmcFindings(
        String cluster,
        Map<Target, BmcOwnership> ownerships,
        Map<Target, String> addresses,
        Map<Target, String> silent) {

    /** For a plan that cuts no power, and only asks the BMCs whether nodes are off. */
    List<Finding> forShutdown() {
        List<Finding> findings = new ArrayList<>(contradictions());
        findings.addAll(silentBmcs(BmcCode.SILENT_BEFORE_SHUTDOWN));
        otherOwners()
                .forEach((target, owner) -> findings.add(
                        needsConsent(target.node(), BmcCode.CANNOT_TELL_OFF, address(target), owner.node())));
        return findings;
    }

    /** For a plan that switches nodes on, and may cut their power. */
    List<Finding> forRestart() {
        List<Finding> findings = new ArrayList<>(contradictions());
        findings.addAll(silentBmcs(BmcCode.SILENT_BEFORE_RESTART));
        otherOwners()
                .forEach((target, owner) ->
                        findings.add(blocks(target.node(), BmcCode.WRONG_IN_INVENTORY, address(target), owner.node())));
        List<String> proved = nodes(Own.class);
        List<String> unproved = nodes(Unproved.class);
        if (!unproved.isEmpty()) {
            findings.add(informs(cluster, BmcCode.UNPROVED, unproved, proved));
        } else if (!proved.isEmpty()) {
            findings.add(informs(cluster, BmcCode.ALL_PROVED));
        }
        return findings;
    }

    /** Why the power of a node is not cut through its BMC; empty if it may be. */
    Optional<String> powerOffRefusal(Target target) {
        List<Finding> contradictions = contradictions();
        if (!contradictions.isEmpty()) {
            return Optional.of(
                    "Quiesce does not cut its power. " + contradictions.get(0).text());
        }
        BmcOwnership ownership = ownerships.get(target);
        if (ownership instanceof Own) {
            return Optional.empty();
        }
        return Optional.of(
                ownership instanceof OfAnother other
                        ? BmcSentences.cutsAnother(
                                addresses.get(target), other.owner().node(), target.node())
                        : BmcSentences.mayCutAnother(addresses.get(target), target.node()));
    }

    /** Why a node is not switched on through its BMC; empty if it may be. */
    Optional<String> powerOnRefusal(Target target) {
        return Optional.ofNullable(otherOwners().get(target))
                .map(owner -> BmcSentences.switchesAnotherOn(addresses.get(target), owner.node(), target.node()));
    }

    /** Reports silent BMCs early. A wrong password costs far more time once the nodes are off. */
    private List<Finding> silentBmcs(BmcCode code) {
        List<Finding> findings = new ArrayList<>();
        silent.forEach((target, why) -> findings.add(
                needsConsent(target.node(), code, address(target), why).withKind("controller")));
        return findings;
    }

    private List<Finding> contradictions() {
        List<Finding> findings = new ArrayList<>();
        ownerships.forEach((target, ownership) -> {
            if (ownership instanceof Contradicted contradicted) {
                String owner = contradicted.owner().map(Target::node).orElse("");
                findings.add(blocks(target.node(), BmcCode.CONTRADICTED, target.node(), address(target), owner));
            }
        });
        return findings;
    }

    private String address(Target target) {
        return String.valueOf(addresses.get(target));
    }

    private Map<Target, Target> otherOwners() {
        return ownerships.entrySet().stream()
                .filter(entry -> entry.getValue() instanceof OfAnother)
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> ((OfAnother) entry.getValue()).owner()));
    }

    private List<String> nodes(Class<? extends BmcOwnership> kind) {
        return ownerships.entrySet().stream()
                .filter(entry -> kind.isInstance(entry.getValue()))
                .map(entry -> entry.getKey().node())
                .sorted()
                .toList();
    }

    /** Explains why a BMC is not used to switch a node. The {@code place} is the BMC's address. */
    private static final class BmcSentences {

        static String cutsAnother(@Nullable String place, String owner, String node) {
            return "the BMC at %s belongs to %s. Cut the power of %s by hand, switch it on again, and retry"
                    .formatted(place, owner, node);
        }

        static String mayCutAnother(@Nullable String place, String node) {
            return "the BMC at %s is not yet verified for this node. Cut the power of %s by hand, and retry"
                    .formatted(place, node);
        }

        static String switchesAnotherOn(@Nullable String place, String owner, String node) {
            return "the BMC at %s belongs to %s, so you must power %s on manually".formatted(place, owner, node);
        }
    }
}
