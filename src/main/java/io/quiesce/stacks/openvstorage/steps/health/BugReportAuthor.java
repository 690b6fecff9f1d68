package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.BugReport;
import io.quiesce.stacks.openvstorage.health.BugReportDecision;
import io.quiesce.stacks.openvstorage.health.BugReportHost;
import io.quiesce.stacks.openvstorage.health.BugReportProbe;
import io.quiesce.stacks.openvstorage.health.BugReportProbe.NodeDossier;
import io.quiesce.stacks.openvstorage.health.BugReportProbe.WantedLogs;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Composes an unmasked bug report from the answers of the nodes and from the transcript. */
@Component
record BugReportAuthor(ReportedCommands commands) {

    private static final String RESOLVE = "Task_ResolveServices";
    private static final int MAX_DECISIONS = 50;

    Map<Target, NodeDossier> askNodes(Cluster cluster, List<Problem> problems, Run run) {
        Set<String> nodes = new LinkedHashSet<>(cluster.nodeNames());
        Map<Target, WantedLogs> wanted = new LinkedHashMap<>();
        OpenVStorage.targets(cluster)
                .forEach(target -> wanted.put(target, WantedLogs.of(target.node(), problems, nodes)));
        int kibPerLog = BugReportProbe.kibPerLog((int) wanted.values().stream()
                .filter(logs -> logs.concerned() || !logs.anywhere().isEmpty())
                .count());
        List<String> vpools = cluster.vpools().stream().map(VPool::name).toList();
        BugReportProbe inquiry = new BugReportProbe(run.runner(), run.clock());
        return run.nodes(wanted.keySet())
                .ask(target ->
                        inquiry.collect(target, vpools, wanted.getOrDefault(target, WantedLogs.NOTHING), kibPerLog));
    }

    BugReport report(Run run, Cluster cluster, HealthRecord record, Map<Target, NodeDossier> answers) {
        List<BugReportHost> hosts = new ArrayList<>();
        Map<String, String> logs = new TreeMap<>();
        Map<String, String> missing = new TreeMap<>();
        answers.forEach((target, answer) -> {
            cluster.node(target.node()).map(answer::host).ifPresent(hosts::add);
            logs.putAll(answer.logs());
            missing.putAll(answer.missing());
        });
        String headline = ServicesView.headline(record.problems());
        return new BugReport(
                "Services and vPools have open issues: " + headline,
                summary(record, answers.values()),
                "Written by the run %s of Quiesce on the cluster %s.".formatted(run.id(), cluster.name()),
                hosts,
                record.problems(),
                decisions(run),
                commands.findRelevant(run, record.problems(), new LinkedHashSet<>(cluster.nodeNames())),
                logs,
                missing);
    }

    private static String summary(HealthRecord record, Collection<NodeDossier> answers) {
        long silent = answers.stream()
                .filter(answer -> answer.facts().asOptional().isEmpty())
                .count();
        String since = record.since()
                .map(at -> ", from " + TimeFormat.text(at) + " on")
                .orElse("");
        String silence = silent == 0 ? "" : " Nodes that did not answer when this was written: " + silent + ".";
        return "All %d nodes were checked%s. Repairs attempted: %d. The remaining problems are listed below.%s"
                .formatted(answers.size(), since, record.tried().size(), silence);
    }

    /**
     * Returns the decisions made at <i>Resolve services</i>, the earliest first. Only the run's last
     * {@link #MAX_DECISIONS} decisions are searched.
     */
    private List<BugReportDecision> decisions(Run run) {
        List<BugReportDecision> decisions = new ArrayList<>(run.transcript().lastDecisions(MAX_DECISIONS).stream()
                .filter(decision -> decision.task().equals(RESOLVE))
                .map(decision ->
                        new BugReportDecision(decision.at(), decision.person(), decision.choice(), decision.comment()))
                .toList());
        Collections.reverse(decisions);
        return decisions;
    }
}
