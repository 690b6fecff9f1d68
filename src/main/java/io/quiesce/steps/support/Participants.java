package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** The only reader of the stores that say why a node is missing from a run. Thread-safe. */
@Component
public final class Participants {

    private static final Map<String, Absence> SHARED_SKIPS = Map.of(
            SharedSteps.SWITCH_ON_HOSTS,
            Absence.SKIPPED_AT_POWER_ON,
            "waitUntilHostsAnswer",
            Absence.SKIPPED_AT_POWER_ON,
            SharedSteps.START_APPLICATIONS,
            Absence.SKIPPED_AT_APPLICATION_START,
            SharedSteps.HALT_APPLICATIONS,
            Absence.SKIPPED_AT_APPLICATION_STOP,
            SharedSteps.PATCH_HOSTS,
            Absence.SKIPPED_AT_REBOOT,
            SharedSteps.STOP_AGAIN,
            Absence.SKIPPED_AT_REBOOT,
            SharedSteps.REBOOT_HOSTS,
            Absence.SKIPPED_AT_REBOOT,
            SharedSteps.SHUT_DOWN_HOSTS,
            Absence.SKIPPED_AT_SHUTDOWN,
            "waitUntilHostsAreOff",
            Absence.SKIPPED_AT_SHUTDOWN);

    private final Map<String, Absence> skips = new HashMap<>(SHARED_SKIPS);
    private final ClusterLocks locks;
    private final Decisions decisions;
    private final RunValues values;
    private final Plans plans;
    private final ReadOnlyRuns readOnlyRuns;
    private final DeployedDiagram diagrams;

    public Participants(
            ClusterLocks locks,
            Decisions decisions,
            RunValues values,
            Plans plans,
            ReadOnlyRuns readOnlyRuns,
            DeployedDiagram diagrams,
            List<StackSupport> stacks) {
        this.locks = locks;
        this.decisions = decisions;
        this.values = values;
        this.plans = plans;
        this.readOnlyRuns = readOnlyRuns;
        this.diagrams = diagrams;
        stacks.forEach(stack -> skips.putAll(stack.skips()));
    }

    /** Returns a view that reads the stores lazily and caches some. Keep it for no longer than one round of a step. */
    public RunParticipants forRun(String runId) {
        Supplier<List<Decision>> decided = SingletonSupplier.of(() -> decisions.findByRun(runId))::obtain;
        Supplier<List<String>> lost = SingletonSupplier.of(() -> values.lost(runId))::obtain;
        return new RunParticipants(reason -> switch (reason) {
            case LEFT_OUT ->
                locks.findHeldByRun(runId).stream()
                        .flatMap(lock -> LeaveOut.of(lock).names().stream())
                        .filter(name -> !lost.get().contains(name))
                        .toList();
            case LOST -> lost.get();
            case KEPT_ON -> keptOn(runId);
            case NOT_UP -> notUp(runId, skipped(decided.get(), Absence.SKIPPED_AT_POWER_ON));
            default -> skipped(decided.get(), reason);
        });
    }

    /** Whether a person has skipped a step for one of these reasons, whatever its failure named. */
    public boolean hasSkipped(String runId, Absence... reasons) {
        return decisions
                .findLatest(
                        runId,
                        decision -> decision.skipsWork() && List.of(reasons).contains(meaningOfSkip(decision.step())))
                .isPresent();
    }

    /** Returns what a skip at the step with this bean name means. */
    Absence meaningOfSkip(String step) {
        return skips.getOrDefault(step, Absence.SKIPPED_ELSEWHERE);
    }

    private List<String> skipped(List<Decision> decided, Absence reason) {
        return decided.stream()
                .filter(decision -> decision.is(Decision.SKIP) && meaningOfSkip(decision.step()) == reason)
                .flatMap(decision -> decision.objects().stream())
                .toList();
    }

    private List<String> keptOn(String runId) {
        return plans.find(runId).stream()
                .flatMap(plan -> plan.findings().stream())
                .filter(finding -> Stream.of(BatteryCode.STAYS_ON, BatteryCode.ENGINE_STAYS_ON)
                        .anyMatch(code -> code.id().equals(finding.code())))
                .map(Finding::subject)
                .toList();
    }

    private List<String> notUp(String runId, List<String> skipped) {
        if (readOnlyRuns.hasKind(runId, ReadOnlyRun.Kind.STATUS)) {
            return values.find(runId, SkippedHosts.ABSENT);
        }
        return skipped.isEmpty()
                        || SkippedHosts.mayShutDownLater(
                                diagrams.readForRun(runId).actions())
                ? List.of()
                : skipped;
    }
}
