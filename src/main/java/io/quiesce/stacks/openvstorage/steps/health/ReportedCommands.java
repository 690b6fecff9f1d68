package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.record.transcript.SentCommands;
import io.quiesce.record.transcript.SentCommands.Sent;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.BugReportCommand;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Selects commands from the transcript for a bug report: the repairs, and the probes of the last health check. */
@Component
record ReportedCommands(SentCommands sent) {

    private static final String CHECK = "Task_LookAtServices";
    private static final String REPAIR = "Task_RepairServices";
    private static final int MAX_COMMANDS = 30;
    private static final int MAX_READ = 400;

    /**
     * Returns the repairs and probes that concern a problem other than a notice, the earliest first.
     *
     * @param nodes the names of all nodes of the cluster
     */
    List<BugReportCommand> findRelevant(Run run, List<Problem> problems, Set<String> nodes) {
        List<Problem> serious = problems.stream()
                .filter(problem -> problem.severity() != ProblemSeverity.NOTICE)
                .toList();
        Set<String> affectedNodes = new TreeSet<>();
        serious.forEach(
                problem -> affectedNodes.addAll(nodes.contains(problem.where()) ? Set.of(problem.where()) : nodes));
        return select(
                sent.findChanges(run.id(), REPAIR, affectedNodes, MAX_READ),
                sent.findInLastWork(run.id(), CHECK, affectedNodes, MAX_READ),
                serious,
                nodes);
    }

    /** Prefers repairs to probes if there are too many. Keeps only the latest of a command repeated on one node. */
    static List<BugReportCommand> select(
            Collection<Sent> repairs, Collection<Sent> probes, Collection<Problem> problems, Set<String> nodes) {
        Set<List<String>> distinctLines = new HashSet<>();
        List<Sent> all = new ArrayList<>(repairs);
        all.addAll(probes);
        return all.stream()
                .filter(command -> !problemsShownBy(command, problems, nodes).isEmpty())
                .filter(command -> distinctLines.add(List.of(command.node(), command.line())))
                .limit(MAX_COMMANDS)
                .sorted(Comparator.comparingLong(Sent::no))
                .map(command -> reported(command).excerptFor(problemsShownBy(command, problems, nodes)))
                .toList();
    }

    private static List<Problem> problemsShownBy(Sent sent, Collection<Problem> problems, Set<String> nodes) {
        BugReportCommand command = reported(sent);
        return problems.stream()
                .filter(problem -> command.concerns(problem, nodes))
                .toList();
    }

    private static BugReportCommand reported(Sent sent) {
        return new BugReportCommand(sent.at(), sent.node(), sent.line(), sent.ended(), sent.printed());
    }
}
