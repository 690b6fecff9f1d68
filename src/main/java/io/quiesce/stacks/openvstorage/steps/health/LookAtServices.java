package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.Diagnosis;
import io.quiesce.stacks.openvstorage.health.Logs;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.RepairOrder;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Check service and vPool health",
        version = 2,
        text = "Checks every node of the cluster. If the services are healthy, it also tests each vPool with a small"
                + " volume. If a problem may be temporary, the run waits, up to its drain limit.",
        sets = {
            @Described.Sets(name = "healthy", text = "true if nothing is wrong"),
            @Described.Sets(
                    name = "repairable",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if a service needs to be started or restarted"),
            @Described.Sets(
                    name = "worthWaiting",
                    roles = VariableRole.REQUESTS_ROUND,
                    text = "true if the problems may be temporary"),
            @Described.Sets(name = "nextLook", text = "how long to wait until the next poll, as a duration"),
            @Described.Sets(
                    name = "services",
                    roles = VariableRole.EVIDENCE,
                    text = "the problems, for the form of Resolve services")
        },
        changes = NodeScope.CLUSTER,
        refusesOnly = true,
        owes = "cleanUpRun",
        doneWhen = "healthy")
@Component
public final class LookAtServices implements Step {

    /** The minimum time between two samples of the queues, so that their growth becomes visible. */
    private static final Duration BETWEEN_SAMPLES = Duration.ofSeconds(2);

    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /** Polls can be rare after an hour: the run has long since asked a person, who may not answer for days. */
    private static final Duration MAX_AFTER_AN_HOUR = Duration.ofMinutes(5);

    private final ClusterExaminer examiner;

    LookAtServices(ClusterExaminer examiner) {
        this.examiner = examiner;
    }

    @Override
    public Outcome run(Run run) {
        ClusterLock lock = run.lock();
        Optional<ClusterAnswers> answers = examiner.probeNodes(run.cluster(), run);
        if (answers.isEmpty()) {
            return Outcome.again(BETWEEN_SAMPLES);
        }
        Diagnosis diagnosis = examiner.diagnose(answers.get(), run);
        Waits.showRows(
                run,
                "problems",
                "services",
                diagnosis.problems().stream()
                        .filter(problem -> problem.severity() != ProblemSeverity.NOTICE)
                        .map(problem -> new Waits.Obstacle(
                                problem.where().equals(lock.cluster()) ? "" : problem.where(), problem.sentence()))
                        .toList());
        return outcome(run, lock, answers.get(), diagnosis);
    }

    private Outcome outcome(Run run, ClusterLock lock, ClusterAnswers answers, Diagnosis diagnosis) {
        HealthRecord record = run.memory().get(HealthRecord.MEMO);
        RepairOrder.NextRepairs next = RepairOrder.next(diagnosis.problems(), record.tries());
        Instant now = run.now();
        Duration waited = Duration.between(record.since().orElse(now), now);
        boolean withinLimit = waited.compareTo(Duration.parse(lock.setting("drainLimit"))) < 0;
        boolean repairable = !next.batch().isEmpty();
        boolean worthWaiting = next.worthWaiting() && withinLimit;
        boolean healthy = diagnosis.healthy();
        boolean needsPerson = !healthy && !repairable && !worthWaiting;
        String logLines = needsPerson ? FailingServiceLogs.tail(answers.nodes(), diagnosis.problems(), run) : "";
        String pause = pause(waited).toString();
        return Outcome.done(
                Map.of("healthy", healthy, "repairable", repairable, "worthWaiting", worthWaiting, "nextLook", pause),
                Map.of("services", ServicesView.of(diagnosis.problems(), now, logLines, AfterHealthCheck.of(run))));
    }

    /** A tenth of the time waited so far, within bounds. */
    public static Duration pause(Duration waited) {
        return Pauses.after(
                waited, MIN_PAUSE, waited.compareTo(Duration.ofHours(1)) < 0 ? MAX_PAUSE : MAX_AFTER_AN_HOUR);
    }

    /** The last lines that services in trouble wrote, for the person who has to decide about them. */
    private static final class FailingServiceLogs {

        private static final int LINES = 5;

        /** The failing services of one reachable node. */
        private record FailingServices(NodeFacts facts, List<String> services) {}

        /** Returns the log lines under a heading per node and service; empty if no reachable node has a failing service. */
        static String tail(Map<Target, NodeAnswers> nodes, List<Problem> problems, Run run) {
            Map<Target, FailingServices> troubles = new TreeMap<>();
            nodes.forEach((target, node) -> node.facts().ifPresent(facts -> {
                List<String> services = problems.stream()
                        .filter(problem -> problem.where().equals(target.node()))
                        .filter(problem -> problem.severity() == ProblemSeverity.FAULT)
                        .flatMap(problem -> problem.services().stream())
                        .distinct()
                        .toList();
                if (!services.isEmpty()) {
                    troubles.put(target, new FailingServices(facts, services));
                }
            }));
            if (troubles.isEmpty()) {
                return "";
            }
            Logs logs = new Logs(run.runner());
            Map<Target, String> lines = run.nodes(troubles.keySet())
                    .ask(target -> lines(logs, target, Objects.requireNonNull(troubles.get(target))));
            return String.join("", lines.values()).strip();
        }

        private static String lines(Logs logs, Target target, FailingServices trouble) {
            StringBuilder text = new StringBuilder();
            logs.lastLines(target, trouble.facts(), trouble.services(), LINES)
                    .asOptional()
                    .orElse(Map.of())
                    .forEach((service, lines) -> text.append("%s %s\n%s\n\n".formatted(target.node(), service, lines)));
            return text.toString();
        }
    }
}
