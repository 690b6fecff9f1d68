package io.quiesce.run.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.RecordedCheck;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON of a {@link PlanView} with the plan's fingerprint, as it is stored in the body of a plan. Immutable. */
public final class StoredView {

    /** The maximum number of rows of one list in a form or a question. */
    public static final int MAX_ROWS = 200;

    private static final String SCRIPTS = "scripts";
    private static final String SUBJECT = "the plan of a run";

    /** For each list, the column in which a form's table says that it was cut. */
    private static final Map<String, String> TRUNCATION_COLUMNS = Map.of(
            "steps",
            "what",
            "findings",
            "text",
            "vms",
            "name",
            "volumes",
            "volume",
            "changes",
            "what",
            "checks",
            "sentence");

    private final ObjectNode json;

    StoredView(ObjectNode json) {
        this.json = json;
    }

    public static StoredView of(PlanView view, String hash) {
        ObjectNode json = ((ObjectNode) Json.treeOf(view)).put("hash", hash);
        String irreversible = view.steps().stream()
                .filter(PlanRow::irreversible)
                .map(step -> "Step %d (%s) cannot be undone: %s.".formatted(step.order(), step.node(), step.what()))
                .collect(Collectors.joining(" "));
        return new StoredView(irreversible.isEmpty() ? json : json.put("irreversible", irreversible));
    }

    /** Adds how long a wait may make no progress before a person is asked. */
    public StoredView withStallLimit(Duration limit) {
        return new StoredView(whole().put("stallLimit", Durations.text(limit)));
    }

    StoredView withHash(String hash) {
        return new StoredView(whole().put("hash", hash));
    }

    /** Adds how the plan differs from the one that {@code agreedBy} approved. */
    public StoredView withChanges(String agreedBy, List<PlanChange> changes) {
        return new StoredView(whole().put("agreedBy", agreedBy).set("changes", Json.treeOf(changes)));
    }

    /** Replaces the checks. Their findings join the others, because forms and the API's clients may know only those. */
    StoredView withChecks(List<RecordedCheck> checks) {
        Stream<ShownFinding> others = Stream.of(Json.read(SUBJECT, json.path("findings"), ShownFinding[].class))
                .filter(finding -> !CheckCode.includes(finding.code()));
        Stream<ShownFinding> ofChecks =
                checks.stream().flatMap(check -> check.findings().stream()).map(ShownFinding::of);
        List<ShownFinding> findings = Stream.concat(ofChecks, others)
                .sorted(Comparator.comparing(ShownFinding::effect))
                .toList();
        ObjectNode view = whole();
        view.set("findings", Json.treeOf(findings));
        return new StoredView(view.set("checks", Json.treeOf(ShownCheck.of(checks))));
    }

    public String hash() {
        return json.path("hash").asText();
    }

    /** Adds the text of each script by its name, once for all steps. The steps hold the digests of these texts. */
    public StoredView withScripts(Map<String, String> texts) {
        return texts.isEmpty() ? this : new StoredView(whole().set(SCRIPTS, Json.treeOf(new TreeMap<>(texts))));
    }

    /** Returns the text of each script by its name. */
    public Map<String, String> scripts() {
        return json.has(SCRIPTS) ? Json.readMap(SUBJECT, json.path(SCRIPTS).toString()) : Map.of();
    }

    public ObjectNode whole() {
        return json.deepCopy();
    }

    /** Returns the first rows of each list. The field {@code cut} has the full length of each list that was cut. */
    public ObjectNode shortened() {
        ObjectNode view = whole();
        for (String list : TRUNCATION_COLUMNS.keySet()) {
            if (view.get(list) instanceof ArrayNode rows && rows.size() > MAX_ROWS) {
                view.withObjectProperty("cut").put(list, rows.size());
                view.putArray(list).addAll(rows.valueStream().limit(MAX_ROWS).toList());
            }
        }
        return view;
    }

    /**
     * Returns the value of the variable {@code planView}. A list that was cut ends in a row that says so, because
     * editors' forms know only their tables.
     */
    public ObjectNode forForm(String runId) {
        ObjectNode view = shortened();
        ShownFinding[] findings = Json.read(SUBJECT, view.path("findings"), ShownFinding[].class);
        view.set(
                "findings",
                Json.treeOf(Stream.of(findings).map(ShownFinding::abridged).toList()));
        view.remove(SCRIPTS);
        view.path("steps").forEach(step -> ((ObjectNode) step).remove("drawn"));
        view.path("cut").forEachEntry((list, length) -> {
            String truncationNote =
                    "Not shown here, but covered by the approval: %s. The whole plan is at /runs/%s/plan"
                            .formatted(Naming.counted(length.asInt() - MAX_ROWS, "more row"), runId);
            view.withArrayProperty(list).addObject().put(TRUNCATION_COLUMNS.get(list), truncationNote);
        });
        return view;
    }
}
