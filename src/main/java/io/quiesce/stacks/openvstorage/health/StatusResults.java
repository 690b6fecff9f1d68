package io.quiesce.stacks.openvstorage.health;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides from the read-only part of a health check whether an environment serves data. Pure.
 *
 * @param answers of the nodes that answer on SSH; another check reports the others
 * @param isAnySilent whether another node is silent without being known to be off; it may still serve a vPool
 * @param repair the runbook that starts stopped services
 * @param diskNames the names of the volumes from an earlier plan, by their keys
 */
public record StatusResults(ClusterAnswers answers, boolean isAnySilent, Remedy repair, Map<String, String> diskNames) {

    private static final int NAMED = 2;

    /** The parts of an environment. Each gives one result. */
    private enum Part {
        VOLUMES("Volumes"),
        ARAKOON("Arakoon"),
        SERVICES("Services"),
        NODES("Nodes");

        private final String label;

        Part(String label) {
            this.label = label;
        }

        static Part of(Problem problem) {
            return switch (problem.subject().kind()) {
                case VPOOL, PROBE_FILES, VOLUMES, VOLUMES_OF -> VOLUMES;
                case ARAKOON -> ARAKOON;
                case RABBITMQ, QUEUES, QUEUE, WORKER, BEHIND, SERVICE -> SERVICES;
                case NODE, CLOCK, ROOT_DISK, DISK -> NODES;
            };
        }
    }

    public List<CheckResult> all() {
        CheckReport vpools = new CheckReport("vPools", answers.cluster().name());
        Map<Part, List<Problem>> problems = new EnumMap<>(Part.class);
        for (Problem problem : problems()) {
            if (namesStuckVolumes(problem)) {
                vpools.line(problem.sentence());
            } else if (problem.severity() != ProblemSeverity.NOTICE) {
                problems.computeIfAbsent(Part.of(problem), any -> new ArrayList<>())
                        .add(problem);
            }
        }
        List<CheckResult> results = new ArrayList<>(List.of(checkVPools(vpools)));
        problems.forEach((part, its) -> results.add(reportPart(part, its)));
        return results;
    }

    /** Returns one result with an object for each problem, so that the final check can tell which of them are new. */
    public CheckResult asOneCheck() {
        List<Problem> problems = problems().stream()
                .filter(problem -> problem.severity() != ProblemSeverity.NOTICE)
                .toList();
        CheckReport report =
                new CheckReport("Services and volumes", answers.cluster().name());
        for (Problem problem : problems) {
            report.object(problem.key(), problem.state());
            if (answers.cluster().node(problem.where()).isPresent()) {
                report.node(problem.where(), problem.subject().toString());
            }
        }
        return problems.isEmpty()
                ? report.build(OK, "Services, Arakoon, vPools and volumes are healthy.")
                : report.advice("Run the health check, which starts what is down.")
                        .build(
                                WARNING,
                                Finding.abridged(
                                        Naming.firstFew(
                                                        problems.stream()
                                                                .map(Problem::sentence)
                                                                .toList(),
                                                        NAMED) + "."));
    }

    private List<Problem> problems() {
        Set<String> ofAbsentNodes = new HashSet<>();
        Set<String> asked = answers.nodes().keySet().stream().map(Target::node).collect(Collectors.toSet());
        answers.cluster().nodeNames().stream()
                .filter(node -> !asked.contains(node))
                .forEach(node -> ofAbsentNodes.addAll(Problem.keysOfMissing(node)));
        return Diagnosis.of(answers, ofAbsentNodes, diskNames).problems();
    }

    /** @param volumes the keys of the volumes that have lost their transaction log during a run */
    public static CheckResult reportLostLogs(String cluster, List<String> volumes) {
        CheckReport report = new CheckReport("Transaction logs", cluster);
        volumes.forEach(report::line);
        return report.advice("Wait for the framework's DTL checkup, or set the DTL of these vDisks again.")
                .build(
                        WARNING,
                        "The transaction log is gone for %s, so recent writes have only one copy."
                                .formatted(Naming.firstFew(volumes, NAMED)));
    }

    private boolean namesStuckVolumes(Problem problem) {
        return problem.subject().kind() == SubjectKind.VOLUMES_OF
                && problem.severity() == ProblemSeverity.FAULT
                && problem.where().equals(answers.cluster().name());
    }

    /** Data is served while one vPool is mounted somewhere and, if there are volumes, one of them runs. */
    private CheckResult checkVPools(CheckReport report) {
        VolumeSample sample = answers.volumeSample();
        List<Volume> volumes =
                sample.volumes().stream().filter(Volume::takesWrites).toList();
        long running =
                volumes.stream().filter(volume -> !volume.state().stuck()).count();
        List<String> served = answers.vpools().stream().filter(this::isServed).toList();
        boolean hasEveryNodeAnswered =
                !isAnySilent && answers.facts().size() == answers.nodes().size();
        if (answers.facts().isEmpty()) {
            return report.build(UNKNOWN, "No node could be read.");
        }
        if (answers.vpools().isEmpty()) {
            return report.build(OK, "The inventory has no vPool.");
        }
        if (served.isEmpty()) {
            return report.build(hasEveryNodeAnswered ? CRITICAL : UNKNOWN, "No node that answers serves a vPool.");
        }
        if (running > 0) {
            long stuck = volumes.size() - running;
            return stuck == 0
                    ? report.build(
                            OK,
                            Naming.counted(running, "volume") + Naming.verb(running, " is running.", " are running."))
                    : report.build(
                            WARNING,
                            "%d of %d volumes %s not running."
                                    .formatted(stuck, volumes.size(), Naming.verb(stuck, "is", "are")));
        }
        boolean isListed = sample.notRead().isEmpty() && sample.faults().isEmpty();
        if (volumes.isEmpty()) {
            return isListed
                    ? report.build(OK, "The vPools have no volumes.")
                    : report.build(UNKNOWN, "No volume could be listed.");
        }
        return report.build(hasEveryNodeAnswered && isListed ? CRITICAL : UNKNOWN, "No running volume was found.");
    }

    private boolean isServed(String vpool) {
        return answers.facts().values().stream().anyMatch(facts -> isServedBy(facts, vpool));
    }

    private static boolean isServedBy(NodeFacts facts, String vpool) {
        return facts.runs("ovs-volumedriver_" + vpool) && facts.vpools().get(vpool) == MountStatus.MOUNTED;
    }

    private CheckResult reportPart(Part part, List<Problem> problems) {
        CheckReport report = new CheckReport(part.label, answers.cluster().name());
        problems.forEach(problem -> report.line(problem.sentence()));
        Map<String, List<Problem>> byNode = problems.stream()
                .filter(problem -> answers.cluster().node(problem.where()).isPresent())
                .collect(Collectors.groupingBy(Problem::where, TreeMap::new, Collectors.toList()));
        byNode.forEach((node, its) -> report.node(node, "check " + subjects(its)));
        if (problems.stream().anyMatch(problem -> !problem.repairs().isEmpty())) {
            report.remedy(repair).advice("Start what is down, and check again.");
        }
        String where = byNode.isEmpty() ? "" : " on " + Naming.firstFew(byNode.keySet(), NAMED);
        boolean isKnown = problems.stream().anyMatch(problem -> problem.severity() == ProblemSeverity.FAULT);
        return report.build(
                WARNING, (isKnown ? "Not working%s: %s." : "Not readable%s: %s.").formatted(where, subjects(problems)));
    }

    private static String subjects(List<Problem> problems) {
        return Naming.firstFew(
                problems.stream()
                        .map(problem -> problem.subject().toString())
                        .distinct()
                        .toList(),
                NAMED);
    }
}
