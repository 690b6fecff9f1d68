package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.mask.Mask;
import io.quiesce.record.transcript.BugReportText;
import io.quiesce.record.transcript.BugReports;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.health.BugReport;
import io.quiesce.stacks.openvstorage.health.BugReportProbe.NodeDossier;
import io.quiesce.stacks.openvstorage.health.OpenVStorageNames;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Collects versions and logs from all nodes in parallel. The report is written even if nodes do not answer, and lists
 * the missing answers.
 *
 * <p>The step stores the masked version too, instead of masking at download time. Masking needs the current names,
 * addresses and machine ids of the nodes, and the inventory may change later.
 */
@Described(
        name = "Write bug report",
        version = 2,
        text = "Writes a report for an issue tracker, with the problems, repairs and decisions. It includes versions"
                + " and logs of the nodes. Download it from the run's page.",
        raisesStepFailed = false)
@Component
record WriteBugReport(BugReportAuthor author, NamesForMask names, BugReports reports) implements Step {

    @Override
    public Outcome run(Run run) {
        String clusterName = run.clusterName();
        Optional<Cluster> found = run.findCluster();
        if (found.isEmpty()) {
            run.note("No bug report was written: the inventory has no cluster %s.".formatted(clusterName));
            return Outcome.done();
        }
        Cluster cluster = found.get();
        HealthRecord record = run.memory().get(HealthRecord.MEMO);
        Map<Target, NodeDossier> answers = author.askNodes(cluster, record.problems(), run);
        BugReport report = author.report(run, cluster, record, answers);
        Map<Target, NodeFacts> facts = facts(answers);
        Mask mask =
                OpenVStorageNames.reportMask(cluster, facts, names.collect(cluster, facts, report.decisions(), run));
        reports.save(run.id(), run.since(), text(report), text(report.masked(mask)), number -> note(number, report));
        return Outcome.done();
    }

    private static String note(long number, BugReport report) {
        String logs = report.logs().size() == 1 ? "one log" : report.logs().size() + " logs";
        return "Bug report %d was written: %s. It is on the run's page, with %s."
                .formatted(number, report.title(), logs);
    }

    private static Map<Target, NodeFacts> facts(Map<Target, NodeDossier> answers) {
        Map<Target, NodeFacts> facts = new TreeMap<>();
        answers.forEach((target, answer) -> answer.facts().asOptional().ifPresent(found -> facts.put(target, found)));
        return facts;
    }

    private static BugReportText text(BugReport report) {
        return new BugReportText(report.title(), report.markdown(), report.logs());
    }
}
