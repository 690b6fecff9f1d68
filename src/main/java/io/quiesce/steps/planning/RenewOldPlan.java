package io.quiesce.steps.planning;

import static io.quiesce.run.gate.GateRefusal.PLAN_NOT_APPROVED;
import static io.quiesce.steps.support.StepFailureReason.PLAN_OUTDATED;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.AgreedPlan;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanChanges;
import io.quiesce.run.plan.PlanCompletion;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.PlanTypes;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.WholePlan;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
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
final class RenewOldPlan implements Step {

    private final Plans plans;
    private final NodeMachines machines;
    private final PlanTypes planTypes;
    private final PlanSettings settings;
    private final RepeatedChecks checks;
    private final PlanCompletion completion;
    private final LateStart lateStart;
    private final Battery battery;
    private final PreflightListener preflightListener;

    RenewOldPlan(
            Plans plans,
            NodeMachines machines,
            PlanTypes planTypes,
            PlanSettings settings,
            RepeatedChecks checks,
            PlanCompletion completion,
            LateStart lateStart,
            Battery battery,
            PreflightListener preflightListener) {
        this.plans = plans;
        this.machines = machines;
        this.planTypes = planTypes;
        this.settings = settings;
        this.checks = checks;
        this.completion = completion;
        this.lateStart = lateStart;
        this.battery = battery;
        this.preflightListener = preflightListener;
    }

    @Override
    public Outcome run(StepContext context) {
        Optional<WaitingRun> waiting = lateStart.findWaiting(context.runId());
        if (waiting.isEmpty()) {
            return check(context, storedPlan(context.runId()), Optional.empty());
        }
        if (lateStart.asksAgainNow(context, waiting.get())) {
            return check(context, storedPlan(context.runId()), waiting);
        }
        return lateStart.awaitLock(context, waiting.get()).orElseGet(() -> {
            StoredPlan plan = storedPlan(context.runId());
            boolean isSeenSinceLock = plan.approvedBy() != null
                    && !plan.madeAt().isBefore(context.lock().takenAt());
            Outcome outcome = check(context, plan, waiting.filter(any -> !isSeenSinceLock));
            if (outcome instanceof Outcome.Done) {
                lateStart.begin(waiting.get());
            }
            return outcome;
        });
    }

    /** @param waited the run, if its plan was approved while it waited for its time */
    private Outcome check(StepContext context, StoredPlan plan, Optional<WaitingRun> waited) {
        // the plan is unapproved if the engine was killed after the repeated checks, before this step ended
        if (waited.isEmpty() && plan.approvedBy() != null && isFresh(plan, context.now())) {
            return Outcome.done();
        }
        Optional<AgreedPlan> agreed = plan.lastAgreed();
        if (agreed.isEmpty()) {
            return Outcome.failed(failure(PLAN_NOT_APPROVED, "Nobody has approved a plan of this run."));
        }
        PreflightStep preflight = planTypes.findPreflightStep(plan).orElseThrow();
        if (!(preflight instanceof CompositePreflight begun && begun.isUnderWay(context))) {
            checks.repeat(context);
        }
        Outcome outcome =
                preflight instanceof CompositePreflight composed ? composed.repeat(context) : preflight.run(context);
        if (outcome instanceof Outcome.Done preflightResult) {
            preflightListener.afterPreflight(context, preflight);
            return renew(context, agreed.get(), preflight, withChecks(context.runId(), preflightResult), waited);
        }
        return outcome instanceof Outcome.Again ? outcome : Outcome.again(Duration.ZERO);
    }

    private StoredPlan storedPlan(String runId) {
        return plans.find(runId).orElseThrow(() -> new IllegalStateException("the run " + runId + " has no plan"));
    }

    private boolean isFresh(StoredPlan plan, Instant now) {
        Stream<Instant> ofChecks = plan.document().checks().stream().map(RecordedCheck::checkedAt);
        return Stream.concat(Stream.of(plan.madeAt()), ofChecks)
                .allMatch(made -> Duration.between(made, now).compareTo(settings.freshFor()) < 0);
    }

    private Outcome.Done withChecks(String runId, Outcome.Done preflightResult) {
        Map<String, Object> variables = new HashMap<>(preflightResult.variables());
        Map<String, Object> shown = new HashMap<>(preflightResult.shown());
        completion.complete(runId).ifPresent(view -> {
            variables.put("planHash", view.hash());
            shown.put("planView", view.forForm(runId));
        });
        return new Outcome.Done(variables, shown);
    }

    private Outcome renew(
            StepContext context,
            AgreedPlan agreed,
            PreflightStep preflight,
            Outcome.Done preflightResult,
            Optional<WaitingRun> waited) {
        String runId = context.runId();
        PlanDocument fresh = storedPlan(runId).document();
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
        if (battery.isBatteryShutdown(runId)) {
            changes.removeAll(PlanChanges.notesOnBattery(now.findings()));
        }
        String verdict = verdict(
                agreed,
                waited.isPresent()
                        ? "made before the scheduled start"
                        : "older than " + Durations.text(settings.freshFor()),
                changes.size());
        if (changes.isEmpty()) {
            plans.approve(runId, agreed.by());
            machines.approve(runId);
        }
        context.note(verdict);
        return changes.isEmpty()
                ? preflightResult
                : Outcome.failed(
                        failure(PLAN_OUTDATED, verdict),
                        withChanges(runId, now.cluster(), preflightResult, agreed, changes));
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
            String runId, String cluster, Outcome.Done preflightResult, AgreedPlan agreed, List<PlanChange> changes) {
        StoredPlan plan = storedPlan(runId);
        PlanDocument document = plan.document().withView(view -> view.withChanges(agreed.by(), changes));
        plans.save(runId, cluster, plan.hash(), document.text(), Objects.requireNonNull(plan.survey()));
        Map<String, Object> shown = new HashMap<>(preflightResult.shown());
        shown.put("planView", document.view().orElseThrow().forForm(runId));
        return new Outcome.Done(preflightResult.variables(), shown);
    }
}
