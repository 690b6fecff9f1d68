package io.quiesce.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.lease.Plans;
import io.quiesce.plan.Canonical;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Finding.Severity;
import io.quiesce.steps.DrawnPlan.Row;
import io.quiesce.work.Failure;
import io.quiesce.work.StepRefused;
import java.beans.Introspector;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Loads the plan of a run from the database and verifies that a person approved exactly this plan. Process variables
 * never decide what a step acts on, because any user who completes a task can write them.
 */
@Component
public final class ApprovedPlan {

    /** The JSON field of a stored plan that holds the digest of the view shown to the approver. */
    private static final String SHOWN = "shownSha256";

    /** The JSON field that holds the diagram's own acts. Plans stored by an earlier release lack it. */
    private static final String DRAWN = "drawn";

    private static final int MOST_ROWS = 200;

    private final Leases leases;
    private final Plans plans;
    private final ObjectProvider<RuntimeService> runtime;
    private final DrawnActs drawn;
    private final ObjectMapper json;

    ApprovedPlan(
            Leases leases, Plans plans, ObjectProvider<RuntimeService> runtime, DrawnActs drawn, ObjectMapper json) {
        this.leases = leases;
        this.plans = plans;
        this.runtime = runtime;
        this.drawn = drawn;
        this.json = json;
    }

    /**
     * Returns the approved plan.
     *
     * @param type the kind of plan that the run has
     * @throws StepRefused if the plan is unapproved, has changed since, or is not for the run's cluster
     */
    public <T extends Surveyed> T of(String rootId, Class<T> type) {
        Lease lease = leases.ofRun(rootId);
        Plans.Kept kept = plans.of(rootId)
                .filter(plan -> plan.approvedBy() != null)
                .orElseThrow(() -> refused("Nobody has approved a plan of this run."));
        T surveyed = read(kept.body(), type);
        Object hash = runtime.getObject().getVariable(rootId, "planHash");
        String found = fingerprint(
                new WholePlan(surveyed, drawn(kept.body()).orElse(List.of())),
                tree(kept.body()).path(SHOWN).asText());
        if (!kept.hash().equals(found) || !kept.hash().equals(hash)) {
            throw refused("The plan is not the one that %s approved: its fingerprint is %s, expected %s."
                    .formatted(kept.approvedBy(), hash, kept.hash()));
        }
        if (!surveyed.cluster().equals(lease.cluster())) {
            throw refused("The plan is for the cluster %s, but the run holds %s."
                    .formatted(surveyed.cluster(), lease.cluster()));
        }
        return surveyed;
    }

    /** The plan that a run made last, whether or not a person agreed to it; empty if it made none. */
    public <T extends Surveyed> Optional<T> made(String rootId, Class<T> type) {
        return plans.of(rootId).map(kept -> read(kept.body(), type));
    }

    /**
     * A stored plan.
     *
     * @param hash its fingerprint
     * @param view the plan as its form shows it, including the fingerprint
     */
    public record Shown(String hash, JsonNode view) {}

    /**
     * Stores the plan of a run with the diagram's own acts, replacing any earlier plan. The fingerprint covers the acts
     * and everything the approver reads, such as the findings. An approval therefore applies to both.
     *
     * @param survey the step that made the plan, recorded so that the survey can be repeated
     * @param view the plan as its form shows it
     */
    public Shown keep(String rootId, Surveyed plan, PlanSurvey survey, Object view) {
        DrawnPlan own = drawn.of(rootId, act -> act);
        ObjectNode read = json.valueToTree(view);
        show(own, read);
        String shown = new Canonical(read.toString()).sha256();
        String hash = fingerprint(new WholePlan(plan, own.rows()), shown);
        ObjectNode body = json.valueToTree(plan);
        own.findings().forEach(finding -> body.withArray("findings").add(json.valueToTree(finding)));
        body.set(DRAWN, json.valueToTree(own.rows()));
        // a step's bean is named after its class
        String bean = Introspector.decapitalize(survey.getClass().getSimpleName());
        plans.keep(rootId, plan.cluster(), hash, body.put(SHOWN, shown).toString(), bean);
        return new Shown(hash, read.put("hash", hash));
    }

    /**
     * Adds the diagram's acts and findings to the lists that the forms of all releases show. If the stack has steps of
     * its own, each act names its predecessor instead of having a number.
     */
    private void show(DrawnPlan own, ObjectNode read) {
        own.findings().forEach(finding -> {
            // the most severe findings come first
            ArrayNode findings = read.withArray("findings");
            int place = finding.severity() == Severity.INFORMS ? findings.size() : 0;
            findings.insert(place, json.valueToTree(ShownFinding.of(finding)));
        });
        ArrayNode steps = read.withArray("steps");
        boolean isAlone = steps.isEmpty();
        own.rows().stream().limit(MOST_ROWS).forEach(row -> {
            ObjectNode step = steps.addObject();
            if (isAlone) {
                step.put("order", steps.size());
            }
            step.put("node", row.where()).put("what", isAlone ? row.words() : row.wordsWithPlace());
        });
    }

    /** @param shown the digest of what a person read; empty if the plan was kept by an earlier release */
    private static String fingerprint(Surveyed plan, String shown) {
        return shown.isEmpty()
                ? plan.hash()
                : new Canonical(plan.hash()).add(shown).sha256();
    }

    /** Returns the findings of a stored plan of any type. */
    public List<Finding> findings(String body) {
        try {
            return List.of(json.treeToValue(tree(body).path("findings"), Finding[].class));
        } catch (JsonProcessingException e) {
            throw unreadable(e);
        }
    }

    /** Returns the diagram's own acts; empty if an earlier release stored the plan. */
    Optional<List<Row>> drawn(String body) {
        JsonNode rows = tree(body).path(DRAWN);
        try {
            return rows.isArray() ? Optional.of(List.of(json.treeToValue(rows, Row[].class))) : Optional.empty();
        } catch (JsonProcessingException e) {
            throw unreadable(e);
        }
    }

    /** Returns a stored plan together with the diagram's own acts. */
    Surveyed whole(String body, Class<? extends Surveyed> type) {
        return new WholePlan(read(body, type), drawn(body).orElse(List.of()));
    }

    private <T> T read(String body, Class<T> type) {
        try {
            return json.treeToValue(tree(body).without(List.of(SHOWN, DRAWN)), type);
        } catch (JsonProcessingException e) {
            throw unreadable(e);
        }
    }

    private ObjectNode tree(String body) {
        try {
            return json.readValue(body, ObjectNode.class);
        } catch (JsonProcessingException e) {
            throw unreadable(e);
        }
    }

    private static IllegalStateException unreadable(JsonProcessingException e) {
        return new IllegalStateException("the plan of a run cannot be read: " + e.getOriginalMessage(), e);
    }

    private static StepRefused refused(String text) {
        return new StepRefused(
                new Failure("Check the plan", "", "", "", text, "Nothing can be skipped here.", List.of()));
    }
}
