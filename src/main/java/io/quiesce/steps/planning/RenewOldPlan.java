package io.quiesce.steps.planning;

import static io.quiesce.run.gate.GateRefusal.PLAN_NOT_APPROVED;
import static io.quiesce.steps.support.StepFailureReason.PLAN_OUTDATED;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.AgreedPlan;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.PlanCompletion;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The approval carries over to the new plan only if {@link PlanChanges} finds no change that needs another. */
@Described(
        name = "Recheck plan if old",
        keywords = {"renew", "survey", "stale"},
        text = "Draw it after the approval. A plan younger than quiesce.plan.fresh-for passes at "
                + "once. For an older one the pre-flight checks run again. If the result needs a new "
                + "approval, the step updates planView and raises StepFailed: lead that error back to "
                + "Approve plan. A run with notBefore waits here for its time, and is then checked again.")
@Component
record RenewOldPlan(
        Plans plans,
        NodeMachines machines,
        PlanTypes planTypes,
        PlanSettings settings,
        RepeatedChecks checks,
        PlanCompletion completion,
        LateStart lateStart,
        PreflightListener preflightListener)
        implements Step {

    @Override
    public Outcome run(Run run) {
        Optional<WaitingRun> waiting = lateStart.findWaiting(run.id());
        if (waiting.isEmpty()) {
            return check(run, storedPlan(run), Optional.empty());
        }
        if (storedPlan(run).lastAgreed().isEmpty()) {
            return Outcome.failed(failure(PLAN_NOT_APPROVED, "The plan needs the approval of a second person."));
        }
        if (lateStart.asksAgainNow(run, waiting.get())) {
            return check(run, storedPlan(run), waiting);
        }
        return lateStart.awaitLock(run, waiting.get()).orElseGet(() -> {
            StoredPlan plan = storedPlan(run);
            boolean isSeenSinceLock = plan.approvedBy() != null
                    && !plan.madeAt().isBefore(run.lock().takenAt());
            Outcome outcome = check(run, plan, waiting.filter(any -> !isSeenSinceLock));
            if (outcome instanceof Outcome.Done) {
                lateStart.begin(waiting.get());
            }
            return outcome;
        });
    }

    /** @param waited the run, if its plan was approved while it waited for its time */
    private Outcome check(Run run, StoredPlan plan, Optional<WaitingRun> waited) {
        // the plan is unapproved if the engine was killed after the repeated checks, before this step ended
        if (waited.isEmpty() && plan.approvedBy() != null && isFresh(plan, run.now())) {
            return Outcome.done();
        }
        Optional<AgreedPlan> agreed = plan.lastAgreed();
        if (agreed.isEmpty()) {
            return Outcome.failed(failure(PLAN_NOT_APPROVED, "Nobody has approved a plan of this run."));
        }
        PreflightStep preflight = planTypes.findPreflightStep(plan).orElseThrow();
        if (!(preflight instanceof CompositePreflight begun && begun.isUnderWay(run))) {
            checks.repeat(run);
        }
        Outcome outcome = preflight instanceof CompositePreflight composed ? composed.repeat(run) : preflight.run(run);
        if (outcome instanceof Outcome.Done preflightResult) {
            preflightListener.afterPreflight(run, preflight);
            return renew(run, agreed.get(), preflight, withChecks(run, preflightResult), waited);
        }
        return outcome instanceof Outcome.Again ? outcome : Outcome.again(Duration.ZERO);
    }

    private StoredPlan storedPlan(Run run) {
        return run.findPlan().orElseThrow(() -> new IllegalStateException("the run " + run.id() + " has no plan"));
    }

    private boolean isFresh(StoredPlan plan, Instant now) {
        Stream<Instant> ofChecks = plan.document().checks().stream().map(RecordedCheck::checkedAt);
        return Stream.concat(Stream.of(plan.madeAt()), ofChecks)
                .allMatch(made -> Duration.between(made, now).compareTo(settings.freshFor()) < 0);
    }

    private Outcome.Done withChecks(Run run, Outcome.Done preflightResult) {
        Map<String, Object> variables = new HashMap<>(preflightResult.variables());
        Map<String, Object> shown = new HashMap<>(preflightResult.shown());
        completion.complete(run.id()).ifPresent(view -> {
            variables.put("planHash", view.hash());
            shown.put("planView", view.forForm(run.id()));
        });
        return new Outcome.Done(variables, shown);
    }

    private Outcome renew(
            Run run,
            AgreedPlan agreed,
            PreflightStep preflight,
            Outcome.Done preflightResult,
            Optional<WaitingRun> waited) {
        PlanDocument fresh = storedPlan(run).document();
        WholePlan now = fresh.work(preflight.planType());
        WholePlan before = agreed.document().work(preflight.planType());
        List<PlanChange> changes =
                new ArrayList<>(PlanChanges.betweenChecks(ownChecks(agreed.document()), ownChecks(fresh)));
        waited.map(lateStart::eventsSinceStart).ifPresent(changes::addAll);
        // as in a series, the approval of a scheduled run also covers a plan that does less
        BiFunction<WholePlan, WholePlan, List<PlanChange>> rule =
                waited.isPresent() ? PlanChanges::beyond : PlanChanges::between;
        if (preflight instanceof CompositePreflight composed) {
            changes.addAll(composed.changesOfParts(before.plan(), now.plan()));
            changes.addAll(rule.apply(
                    new WholePlan(composed.withoutParts(before.plan()), before.drawn()),
                    new WholePlan(composed.withoutParts(now.plan()), now.drawn())));
        } else {
            changes.addAll(rule.apply(before, now));
        }
        if (run.power().isBatteryShutdown()) {
            changes.removeAll(PlanChanges.notesOnBattery(now.findings()));
        }
        String verdict = verdict(
                agreed,
                waited.isPresent()
                        ? "made before the scheduled start"
                        : "older than " + Durations.text(settings.freshFor()),
                changes.size());
        if (changes.isEmpty()) {
            plans.approve(run.id(), agreed.by());
            machines.approve(run.id());
        }
        run.note(verdict);
        return changes.isEmpty()
                ? preflightResult
                : Outcome.failed(
                        failure(PLAN_OUTDATED, verdict),
                        withChanges(run, now.cluster(), preflightResult, agreed, changes));
    }

    private static List<RecordedCheck> ownChecks(PlanDocument plan) {
        return plan.checks().stream()
                .filter(check -> !check.id().startsWith(CompositePreflight.PART_CHECK))
                .toList();
    }

    private String verdict(AgreedPlan agreed, String age, int changes) {
        String result = changes == 0
                ? "The plan is still valid."
                : "%s %s, so the plan needs a new approval."
                        .formatted(Naming.counted(changes, "thing"), Naming.verb(changes, "differs", "differ"));
        return "The plan that %s approved was %s, so the pre-flight checks were repeated. %s"
                .formatted(agreed.by(), age, result);
    }

    private Failure failure(FailureReason reason, String text) {
        return Failure.of(reason, name(), text).withSkipMeaning("Nothing can be skipped here.");
    }

    /** Stores the changes with the new plan, from where the next approval shows them. */
    private Outcome.Done withChanges(
            Run run, String cluster, Outcome.Done preflightResult, AgreedPlan agreed, List<PlanChange> changes) {
        StoredPlan plan = storedPlan(run);
        PlanDocument document = plan.document().withView(view -> view.withChanges(agreed.by(), changes));
        plans.save(run.id(), cluster, plan.hash(), document.text(), Objects.requireNonNull(plan.survey()));
        Map<String, Object> shown = new HashMap<>(preflightResult.shown());
        shown.put("planView", document.view().orElseThrow().forForm(run.id()));
        return new Outcome.Done(preflightResult.variables(), shown);
    }
}
