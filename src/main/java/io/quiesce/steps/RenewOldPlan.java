package io.quiesce.steps;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.basics.Durations;
import io.quiesce.lease.Plans;
import io.quiesce.lease.Plans.Agreed;
import io.quiesce.plan.Naming;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The approval carries over to the new plan only if {@link PlanChanges} finds no change that needs another. */
@Described(
        name = "Renew old plan",
        text = "The step stands behind the approval of a plan. A plan that is younger than quiesce.plan.fresh-for "
                + "passes at once. For an older one the step surveys the cluster again. If something has changed that "
                + "a person has to agree to, the step raises StepFailed and changes planView. The way then leads "
                + "back to Approve plan.")
@Component
final class RenewOldPlan implements Step {

    private static final int MOST_ROWS = 200;

    private final Plans plans;
    private final ApprovedPlan approved;
    private final SameMachines machines;
    private final Map<String, PlanSurvey> surveys;
    private final PlanSettings settings;
    private final Transcript transcript;
    private final ObjectMapper json;
    private final Clock clock;

    RenewOldPlan(
            Plans plans,
            ApprovedPlan approved,
            SameMachines machines,
            Map<String, PlanSurvey> surveys,
            PlanSettings settings,
            Transcript transcript,
            ObjectMapper json,
            Clock clock) {
        this.plans = plans;
        this.approved = approved;
        this.machines = machines;
        this.surveys = Map.copyOf(surveys);
        this.settings = settings;
        this.transcript = transcript;
        this.json = json;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String rootId = assignment.rootId();
        Plans.Kept kept = kept(rootId);
        // the plan is unapproved if the engine was killed between the second survey and the end of this step
        if (kept.approvedBy() != null && isFresh(kept)) {
            return Outcome.done();
        }
        Optional<Agreed> agreed = kept.lastAgreed();
        if (agreed.isEmpty()) {
            return Outcome.failed(failure("Nobody has approved a plan of this run."));
        }
        PlanSurvey survey = kept.survey() == null ? null : surveys.get(kept.survey());
        if (survey == null) {
            transcript.note(rootId, "The plan is old. It was made by an earlier release, and is not surveyed again.");
            return Outcome.done();
        }
        return survey.run(assignment) instanceof Outcome.Done looked
                ? compared(rootId, agreed.get(), survey, looked)
                : Outcome.again(Duration.ZERO);
    }

    private Plans.Kept kept(String rootId) {
        return plans.of(rootId).orElseThrow(() -> new IllegalStateException("the run " + rootId + " has no plan"));
    }

    private boolean isFresh(Plans.Kept kept) {
        return Duration.between(kept.madeAt(), Instant.now(clock)).compareTo(settings.freshFor()) < 0;
    }

    private Outcome compared(String rootId, Agreed agreed, PlanSurvey survey, Outcome.Done looked) {
        List<PlanChange> changes = PlanChanges.between(
                approved.whole(agreed.body(), survey.plan()),
                approved.whole(kept(rootId).body(), survey.plan()));
        String old = "The plan that %s approved was older than %s, so the cluster was surveyed again. "
                .formatted(agreed.by(), Durations.text(settings.freshFor()));
        if (changes.isEmpty()) {
            plans.approve(rootId, agreed.by());
            machines.agreed(rootId);
            transcript.note(rootId, old + "The plan still holds.");
            return looked;
        }
        String changed = old + Naming.counted(changes.size(), "thing") + " differ" + (changes.size() == 1 ? "s" : "")
                + ", so a person decides again.";
        transcript.note(rootId, changed);
        return Outcome.failed(failure(changed), withChanges(looked, agreed, changes));
    }

    private static Failure failure(String text) {
        return new Failure("Renew old plan", "", "", "", text, "Nothing can be skipped here.", List.of());
    }

    /** Adds the changes to the view of the new plan. */
    private Outcome.Done withChanges(Outcome.Done looked, Agreed agreed, List<PlanChange> changes) {
        Map<String, Object> shown = new HashMap<>(looked.shown());
        ObjectNode view = json.valueToTree(shown.get("planView"));
        view.put("agreedBy", agreed.by());
        view.set("changes", json.valueToTree(changes.stream().limit(MOST_ROWS).toList()));
        shown.put("planView", view);
        return new Outcome.Done(looked.variables(), shown);
    }
}
