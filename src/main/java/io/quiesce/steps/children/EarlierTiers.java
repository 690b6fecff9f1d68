package io.quiesce.steps.children;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.Node;
import io.quiesce.run.lock.PlannedChild;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Downgrades a cluster's warning to a note in the plan of a site, if it only concerns clients that an earlier tier
 * shuts down. A note is not accepted by the approval, so the cluster's run asks a person if the clients are still there
 * when its turn comes. Pure.
 *
 * <p>A check reports a client as an object named "WHAT on HOST". A finding lists clients in its value {@code clients},
 * each beginning with its host.
 *
 * @param gone the nodes of the earlier tiers
 * @param own the cluster's own nodes, which may have the same names as nodes of other clusters
 */
record EarlierTiers(List<Node> gone, List<Node> own) {

    private static final String ON = " on ";
    private static final String ADVICE = "None is needed, because these clients go down with an earlier tier.";

    ChildPlan downgradeWarnings(ChildPlan part) {
        List<Finding> onlyNoted = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : part.findings()) {
            List<String> clients = finding.values().getOrDefault("clients", List.of());
            if (areGone(clients.stream().map(client -> client.split(" ", 2)[0]).toList())) {
                onlyNoted.add(finding);
                findings.add(Finding.informs(finding.subject(), SiteCode.CLIENTS_GO_FIRST, clients));
            } else {
                findings.add(finding);
            }
        }
        List<RecordedCheck> checks = new ArrayList<>();
        for (RecordedCheck check : part.checks()) {
            if (!check.findings().isEmpty() && check.results().stream().allMatch(this::passesLater)) {
                onlyNoted.addAll(check.findings());
                checks.add(asNote(check));
            } else {
                checks.add(check);
            }
        }
        PlannedChild run = new PlannedChild(part.run().runId(), part.run().hash(), onlyNoted);
        return new ChildPlan(part.turn(), run, findings, checks, part.steps(), part.scripts());
    }

    private boolean passesLater(CheckResult result) {
        List<String> hosts = result.objectNames().stream()
                .map(name -> name.contains(ON) ? name.substring(name.lastIndexOf(ON) + ON.length()) : "")
                .toList();
        return result.status() == CheckStatus.OK
                || (result.status() == CheckStatus.WARNING && !result.objectsCut() && areGone(hosts));
    }

    private boolean areGone(List<String> hosts) {
        return !hosts.isEmpty() && hosts.stream().allMatch(host -> isAmong(host, gone) && !isAmong(host, own));
    }

    private static boolean isAmong(String host, List<Node> nodes) {
        String shortName = Address.isIpv4(host) ? host : host.split("\\.", 2)[0];
        return nodes.stream()
                .flatMap(node -> Stream.of(node.name(), node.address()))
                .anyMatch(known -> Address.same(known, host) || Address.same(known, shortName));
    }

    private static RecordedCheck asNote(RecordedCheck check) {
        CheckDefinition order = check.order();
        return new RecordedCheck(
                check.id(),
                check.name(),
                new CheckDefinition(
                        order.nodes(),
                        order.asksEvery(),
                        order.command(),
                        order.within(),
                        order.unknownWarns(),
                        FindingSeverity.INFORMS),
                check.line(),
                check.checkedAt(),
                check.results().stream()
                        .map(result -> result.status() == CheckStatus.OK
                                ? result
                                : new CheckResult(
                                        result.name(),
                                        result.subject(),
                                        result.status(),
                                        result.sentence(),
                                        result.objects(),
                                        result.nodes(),
                                        null,
                                        ADVICE,
                                        result.output()))
                        .toList());
    }
}
