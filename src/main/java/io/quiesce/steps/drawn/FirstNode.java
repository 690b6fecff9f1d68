package io.quiesce.steps.drawn;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.lock.Memo;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the node that starts before the others, from a check that has run on every node. A result names a node, perhaps
 * with a number such as the position of its data, or with the word {@code running}. Pure.
 *
 * @param name the best of the nodes that were named; empty if the results do not say
 * @param doubt why a person must decide; empty if the choice is certain
 */
record FirstNode(String name, String doubt) {

    static final Memo<String> CHOSEN = new Memo<>("first node", new TypeReference<>() {}, "");

    /** @param nodes all nodes of the cluster, in the order that breaks a tie */
    static FirstNode among(List<CheckResult> results, List<String> nodes) {
        List<CheckResult> good = results.stream()
                .filter(result -> result.status() == CheckStatus.OK)
                .toList();
        List<String> silent = new ArrayList<>(nodes);
        good.forEach(result -> silent.remove(result.subject()));
        List<CheckResult.Item> named = good.stream()
                .flatMap(result -> result.nodes().stream())
                .filter(node -> !silent.contains(node.name()))
                .sorted(Comparator.comparing(node -> nodes.indexOf(node.name())))
                .toList();
        Optional<CheckResult.Item> running =
                named.stream().filter(node -> node.detail().equals("running")).findFirst();
        if (running.isPresent()) {
            return new FirstNode(running.get().name(), "");
        }
        return best(named)
                .map(first -> new FirstNode(
                        first,
                        silent.isEmpty()
                                ? ""
                                : "%s may have newer data. If you go on, %s starts first, and such data is lost."
                                        .formatted(Naming.all(silent), first)))
                .orElse(
                        new FirstNode(
                                "",
                                "The check must name one node that answers, or give a number for each. If you go on, no node starts first."));
    }

    private static Optional<String> best(List<CheckResult.Item> named) {
        if (named.stream().allMatch(node -> node.detail().matches("-?[0-9]+"))) {
            return named.stream()
                    .max(Comparator.comparing(node -> new BigInteger(node.detail())))
                    .map(CheckResult.Item::name);
        }
        return Optional.of(named.getFirst().name())
                .filter(first -> named.stream().allMatch(node -> node.name().equals(first)));
    }
}
