package io.quiesce.steps.machines;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.steps.machines.Ownership.Contradicted;
import io.quiesce.steps.machines.Ownership.OfAnother;
import io.quiesce.steps.machines.Ownership.Own;
import io.quiesce.steps.machines.Ownership.Unproved;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Turns the ownership of a cluster's BMCs into findings. Pure.
 *
 * @param ownerships the verdict on each node's BMC
 * @param places the address of each node's BMC
 * @param silent the reason for each BMC that was asked and reported no power state
 */
record ControllerFindings(
        String cluster, Map<Target, Ownership> ownerships, Map<Target, String> places, Map<Target, String> silent) {

    /** For a plan that cuts no power, and only asks the BMCs whether nodes are off. */
    List<Finding> ofShutdown() {
        List<Finding> findings = new ArrayList<>(contradictions());
        findings.addAll(silentControllers(BmcCode.SILENT_BEFORE_SHUTDOWN));
        otherOwners()
                .forEach((target, owner) -> findings.add(
                        needsConsent(target.node(), BmcCode.CANNOT_TELL_OFF, address(target), owner.node())));
        return findings;
    }

    /** For a plan that switches nodes on, and may cut their power. */
    List<Finding> ofRestart() {
        List<Finding> findings = new ArrayList<>(contradictions());
        findings.addAll(silentControllers(BmcCode.SILENT_BEFORE_RESTART));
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
    Optional<String> notToCut(Target target) {
        List<Finding> contradictions = contradictions();
        if (!contradictions.isEmpty()) {
            return Optional.of(
                    "Quiesce does not cut its power. " + contradictions.get(0).text());
        }
        Ownership ownership = ownerships.get(target);
        if (ownership instanceof Own) {
            return Optional.empty();
        }
        return Optional.of(
                ownership instanceof OfAnother other
                        ? ControllerSentences.cutsAnother(
                                places.get(target), other.owner().node(), target.node())
                        : ControllerSentences.mayCutAnother(places.get(target), target.node()));
    }

    /** Why a node is not switched on through its BMC; empty if it may be. */
    Optional<String> notToSwitchOn(Target target) {
        return Optional.ofNullable(otherOwners().get(target))
                .map(owner -> ControllerSentences.switchesAnotherOn(places.get(target), owner.node(), target.node()));
    }

    /** Reports silent BMCs early. A wrong password costs far more time once the nodes are off. */
    private List<Finding> silentControllers(BmcCode code) {
        List<Finding> findings = new ArrayList<>();
        silent.forEach((target, why) -> findings.add(
                needsConsent(target.node(), code, address(target), why).ofKind("controller")));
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
        return String.valueOf(places.get(target));
    }

    private Map<Target, Target> otherOwners() {
        return ownerships.entrySet().stream()
                .filter(entry -> entry.getValue() instanceof OfAnother)
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> ((OfAnother) entry.getValue()).owner()));
    }

    private List<String> nodes(Class<? extends Ownership> kind) {
        return ownerships.entrySet().stream()
                .filter(entry -> kind.isInstance(entry.getValue()))
                .map(entry -> entry.getKey().node())
                .sorted()
                .toList();
    }
}
