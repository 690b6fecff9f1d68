package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook.Outline;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.planning.RepeatedChecks;
import io.quiesce.steps.support.PassingWait;
import io.quiesce.steps.support.RunWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Runs a check that is defined in a diagram. In a status runbook, and before the approval of a plan, it only records
 * the results. Anywhere else it is a {@link CheckGate}. A shutdown on battery ignores results that do not
 * {@linkplain Finding#countsOnBattery count on battery}, and {@link #accepted} may let new warnings pass. Thread-safe.
 */
@Component
record DrawnCheck(
        CheckRunner runner,
        DeployedDiagram diagrams,
        SentSteps steps,
        ReadOnlyRuns readOnly,
        PassingWait passingWait,
        RunWarnings warnings)
        implements RepeatedChecks {

    Outcome run(Run run) {
        Outline runbook = diagrams.readForRun(run.id()).runbook().outline();
        List<String> path = steps.pathOf(run.workId());
        Optional<DrawnAction> action = runbook.actions().stream()
                .filter(one -> one.path().equals(path))
                .findFirst();
        String id = String.join("/", path);
        String name = action.map(DrawnAction::name).orElse(run.step());
        Supplier<RecordedCheck> check = () -> {
            RecordedCheck made = runner.run(run, id, name, CheckInputs.read(run));
            DrawnChanges.checked(run, made.results(), made.order().asksEvery());
            return made;
        };

        if (readOnly.hasKind(run.id(), ReadOnlyRun.Kind.STATUS)) {
            run.memory().checks().save(orUnknown(run, id, name, check).asState());
            return Outcome.done();
        }
        Optional<List<RecordedCheck>> approved = run.findPlan()
                .filter(plan -> plan.approvedBy() != null)
                .map(plan -> plan.document().checks());
        boolean precedesApproval =
                action.filter(one -> one.stage() != DrawnAction.Stage.LATER).isPresent();
        if (approved.isEmpty() && runbook.hasPreflight() && precedesApproval) {
            RecordedCheck made = orUnknown(run, id, name, check);
            run.memory().checks().save(made);
            return passingWait.await(run, List.of(made)).orElseGet(Outcome::done);
        }
        try {
            RecordedCheck now = withoutNotesOnBattery(run, withFirstNode(run, check.get()));
            List<RecordedCheck> accepted = accepted(run, now, approved.orElse(List.of()));
            return warnings.find(run).mayPass(now, now.sameAmong(accepted)) && passingWait.mayWait(run)
                    ? CheckGate.again(run.waited())
                    : CheckGate.judge(now, accepted, run.waited());
        } catch (CheckNotSentException refused) {
            return Outcome.failed(
                    Failure.of(INVALID_INPUT, name, refused.sentence()).withSkipMeaning(CheckGate.SKIPPING));
        }
    }

    /** Remembers the node that starts first, and makes any doubt about it a critical result. */
    private static RecordedCheck withFirstNode(Run run, RecordedCheck check) {
        if (!ChangeProperties.startsFirst(run)) {
            return check;
        }
        FirstNode first = FirstNode.among(check.results(), run.cluster().nodeNames());
        run.memory().set(FirstNode.CHOSEN, first.name());
        List<CheckResult> results = new ArrayList<>(check.results());
        if (!first.doubt().isEmpty()) {
            results.addFirst(CheckResult.of(check.name(), run.clusterName(), CheckStatus.CRITICAL, first.doubt()));
        }
        return check.withResults(results);
    }

    private RecordedCheck withoutNotesOnBattery(Run run, RecordedCheck check) {
        List<CheckResult> counting = check.results().stream()
                .filter(result ->
                        check.finding(result).map(Finding::countsOnBattery).orElse(true))
                .toList();
        return counting.size() < check.results().size() && run.power().isBatteryShutdown()
                ? check.withResults(counting)
                : check;
    }

    /**
     * Returns the checks whose warnings count as accepted, normally those of the approved plan. A {@code go-on}
     * shutdown also accepts the new warnings of these checks, unless they are about data. The policy would have accepted
     * them if they had come before the plan was made.
     */
    private List<RecordedCheck> accepted(Run run, RecordedCheck now, List<RecordedCheck> approved) {
        if (now.obstacles(approved).isEmpty()
                || !run.power().hasGoOnPolicy()
                || approved.stream().noneMatch(now::isSameCheck)
                || !now.obstacles(List.of(now)).isEmpty()
                || now.runsAnyOf(warnings.find(run).dataChecks())) {
            return approved;
        }
        run.note(Finding.abridged("Accepted, as was approved in advance: "
                + Finding.sentences(now.findings(), now.findings().size())));
        return List.of(now);
    }

    @Override
    public void repeat(Run run) {
        for (RecordedCheck old : run.memory().checks().all()) {
            if (!old.order().command().isEmpty()) {
                Supplier<RecordedCheck> check = () -> runner.run(run, old.id(), old.name(), old.order());
                run.memory().checks().save(orUnknown(run, old.id(), old.name(), check));
            }
        }
    }

    /** A check that cannot even be sent blocks the plan, whatever its inputs say. */
    private static RecordedCheck orUnknown(Run run, String id, String name, Supplier<RecordedCheck> check) {
        try {
            return check.get();
        } catch (CheckNotSentException refused) {
            CheckResult result = CheckResult.of(name, run.clusterName(), CheckStatus.UNKNOWN, refused.sentence());
            return new RecordedCheck(id, name, CheckDefinition.WITHOUT_COMMAND, "", run.now(), List.of(result));
        }
    }
}
