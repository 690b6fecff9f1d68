package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Participants;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.run.step.StepDescription;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** The only reader of the stores that say why a node is missing from a run. Thread-safe. */
@Component
public final class StoredAbsences implements RunSources.Absences {

    private final ClusterLocks locks;
    private final Decisions decisions;
    private final Memos memos;
    private final Plans plans;
    private final ReadOnlyRuns readOnlyRuns;
    private final DeployedDiagram diagrams;
    private final StepCatalogue steps;

    public StoredAbsences(
            ClusterLocks locks,
            Decisions decisions,
            Memos memos,
            Plans plans,
            ReadOnlyRuns readOnlyRuns,
            DeployedDiagram diagrams,
            StepCatalogue steps) {
        this.locks = locks;
        this.decisions = decisions;
        this.memos = memos;
        this.plans = plans;
        this.readOnlyRuns = readOnlyRuns;
        this.diagrams = diagrams;
        this.steps = steps;
    }

    /** Returns a view that reads the stores lazily and caches some. Keep it for no longer than one round of a step. */
    @Override
    public Participants forRun(String runId) {
        Supplier<List<Decision>> decided = SingletonSupplier.of(() -> decisions.findByRun(runId))::obtain;
        Supplier<List<String>> lost =
                SingletonSupplier.of(() -> memos.forRun(runId).get(NodeMemos.LOST))::obtain;
        return new Participants(reason -> switch (reason) {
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
                .forRun(runId)
                .findLatest(
                        decision -> decision.skipsWork() && List.of(reasons).contains(meaningOfSkip(decision.step())))
                .isPresent();
    }

    /** Returns what a skip at the step with this bean name means. */
    Absence meaningOfSkip(String step) {
        return steps.find(step).map(StepDescription::skipMeans).orElse(Absence.SKIPPED_ELSEWHERE);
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
            return memos.forRun(runId).get(NodeMemos.ABSENT);
        }
        return skipped.isEmpty()
                        || SkippedHosts.mayShutDownLater(
                                diagrams.readForRun(runId).actions())
                ? List.of()
                : skipped;
    }
}
