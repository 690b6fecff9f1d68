package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.Situation.Question;
import io.quiesce.automation.powerfailure.Situation.Topic;
import io.quiesce.automation.powerfailure.Situation.WaitingPlan;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.machines.LeftOutHosts;
import io.quiesce.steps.support.StepFailureReason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the open questions of a shutdown and of its child runs. */
@Component
record ShutdownQuestions(
        PowerFailureRuns runs,
        ClusterLocks locks,
        Plans plans,
        ChildRuns children,
        ApprovalInAdvance rule,
        StepFailures failures,
        LeftOutHosts leftOut) {

    /** The kind under which plans store the finding that a BMC reported no power state. */
    private static final String SILENT_BMC = "controller";

    private static final int NAMED = 5;

    List<Question> findOpen(String run) {
        return runs.findOpenTasks(run).stream()
                .flatMap(task -> locks.findHeldByRun(task.run()).stream()
                        .map(lock -> task.isPlan() ? aboutPlan(task, lock) : aboutStep(task, lock)))
                .toList();
    }

    private Question aboutStep(OpenTask task, ClusterLock lock) {
        var failed = failures.findLatest(task.run()).filter(any -> task.isFailure());
        String cause = failed.map(step -> step.failure().summary()).orElse(task.name() + ".");
        return new Question(
                task,
                lock.cluster(),
                cause,
                Optional.empty(),
                failed.map(this::topicOf).orElse(Topic.OTHER));
    }

    private Topic topicOf(StepFailures.FailedStep step) {
        if (StepFailureReason.POWER_IS_BACK.code().equals(step.failure().code())) {
            return Topic.POWER_IS_BACK;
        }
        return leftOut.explainsFailure(step) ? Topic.LEFT_OUT : Topic.OTHER;
    }

    private Question aboutPlan(OpenTask task, ClusterLock lock) {
        List<Finding> blocks = findings(task.run())
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
        String refusal = rule.judge(task.run()) instanceof ApprovalInAdvance.NotCovered not ? not.why() : "";
        Optional<StoredPlan> stored = plans.find(task.run());
        boolean hasChanged = stored.flatMap(StoredPlan::lastAgreed).isPresent();
        var plan = new WaitingPlan(lock.takenAt(), refusal.isEmpty(), !blocks.isEmpty(), hasChanged, silentBmcs(lock));
        // an editor may ask for a second approval in the middle of a run, which no new plan can replace
        boolean isApproved = stored.map(StoredPlan::approvedBy).isPresent();
        String cause = blocks.isEmpty() ? refusal : Finding.sentences(blocks, NAMED);
        return new Question(
                task, lock.cluster(), cause, isApproved ? Optional.empty() : Optional.of(plan), Topic.OTHER);
    }

    /**
     * Returns the hosts whose BMC did not answer, if that is the plan's only obstacle. A site's plan merges its
     * findings, so its hosts are taken from the plans of its clusters.
     */
    private List<Target> silentBmcs(ClusterLock lock) {
        boolean hasOtherObstacle = findings(lock.runId())
                .anyMatch(finding -> finding.countsOnBattery()
                        && !SILENT_BMC.equals(finding.kind())
                        && Stream.of(SiteCode.STAYS_ON, SiteCode.LEFT_OUT)
                                .noneMatch(code -> code.id().equals(finding.code())));
        if (hasOtherObstacle || children.find(lock.runId()).isPresent()) {
            return List.of();
        }
        List<ChildRun> parts = children.findByParent(lock.runId());
        return parts.isEmpty()
                ? silentBmcs(lock.runId(), lock.cluster()).toList()
                : parts.stream()
                        .flatMap(part -> silentBmcs(part.id(), part.cluster()))
                        .toList();
    }

    private Stream<Target> silentBmcs(String run, String cluster) {
        return findings(run)
                .filter(finding -> finding.countsOnBattery() && SILENT_BMC.equals(finding.kind()))
                .map(finding -> new Target(cluster, finding.subject()));
    }

    private Stream<Finding> findings(String run) {
        return plans.find(run).stream().flatMap(plan -> plan.findings().stream());
    }
}
