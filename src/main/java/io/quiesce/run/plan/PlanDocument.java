package io.quiesce.run.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.core.facts.RecordedCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;

/** The plan of a run as it is stored. Each text is parsed once. Immutable. */
public final class PlanDocument {

    private static final String SUBJECT = "the plan of a run";
    private static final String FINDINGS = "findings";
    private static final String ROWS = "drawn";
    private static final String CHECKS = "checkResults";
    private static final String VIEW = "view";
    private static final String RUNBOOK = "runbookSha256";
    private static final String JAVA_STEPS = "nodesOfJavaSteps";

    /** The other fields are left to the stack's own type. */
    private static final List<String> SHARED_FIELDS = List.of(ROWS, CHECKS, VIEW, RUNBOOK, JAVA_STEPS);

    /** Caches parsed plans, because the gate reads the plan for each step of each active run. */
    private static final ConcurrentLruCache<String, PlanDocument> PARSED =
            new ConcurrentLruCache<>(8, text -> new PlanDocument(Json.read(SUBJECT, text, ObjectNode.class)));

    private final ObjectNode json;
    private final List<Finding> findings;
    private final List<DrawnRow> rows;
    private final List<RecordedCheck> checks;
    private final Map<Class<?>, PreflightResult> stackPlans = new ConcurrentHashMap<>();

    private PlanDocument(ObjectNode json) {
        this.json = json;
        this.findings = list(json.path(FINDINGS), Finding[].class);
        this.rows = list(json.path(ROWS), DrawnRow[].class);
        this.checks = list(json.path(CHECKS), RecordedCheck[].class);
    }

    private static <T> List<T> list(JsonNode array, Class<T[]> type) {
        return array.isArray() ? List.of(Json.read(SUBJECT, array, type)) : List.of();
    }

    public static PlanDocument parse(String text) {
        return PARSED.get(text);
    }

    /** Joins the plan of a stack and that of the diagram. The view does not have the fingerprint yet. */
    public static PlanDocument of(PreflightResult plan, DrawnPlan drawn, StoredView view) {
        ObjectNode json = (ObjectNode) Json.treeOf(plan);
        drawn.findings().forEach(finding -> json.withArray(FINDINGS).add(Json.treeOf(finding)));
        json.set(ROWS, Json.treeOf(drawn.rows()));
        json.set(VIEW, view.whole());
        ObjectNode javaSteps = json.put(RUNBOOK, drawn.runbookSha256()).putObject(JAVA_STEPS);
        new TreeMap<>(drawn.javaSteps())
                .forEach((bean, step) -> javaSteps.set(
                        bean,
                        Json.treeOf(step.candidates().stream()
                                .filter(node -> plan.isInScope(step.scope(), node))
                                .toList())));
        return new PlanDocument(json);
    }

    /** Those of the stack, the diagram and the checks. */
    public List<Finding> findings() {
        return findings;
    }

    /** The commands of the diagram, in the order in which a run reaches them. */
    public List<DrawnRow> rows() {
        return rows;
    }

    public List<RecordedCheck> checks() {
        return checks;
    }

    /** Returns the nodes that a step in Java may change; none if the diagram does not have that step. */
    public List<String> nodesOfJavaStep(String bean) {
        return list(json.path(JAVA_STEPS).path(bean), String[].class);
    }

    /** Returns empty for a plan that was stored without one, as in formats 1 and 2. */
    public Optional<StoredView> view() {
        return json.get(VIEW) instanceof ObjectNode view ? Optional.of(new StoredView(view)) : Optional.empty();
    }

    public <T extends PreflightResult> T stackPlan(Class<T> type) {
        return type.cast(
                stackPlans.computeIfAbsent(type, any -> Json.read(SUBJECT, copy().remove(SHARED_FIELDS), type)));
    }

    /** Returns what the run will do, to compare it with another plan. */
    public WholePlan work(Class<? extends PreflightResult> type) {
        return new WholePlan(stackPlan(type), rows);
    }

    /** Returns the fingerprint that an approval refers to. */
    public String fingerprint(Class<? extends PreflightResult> type) {
        String work = work(type).hash();

        List<JsonNode> values = List.of(
                json.path(RUNBOOK),
                json.path(JAVA_STEPS),
                json.path(VIEW).path("vms"),
                json.path(VIEW).path("volumes"));
        return Fingerprints.hashPlan(work, values, findings, checks);
    }

    /** Replaces the checks and the findings that repeat them, in the view too. */
    public PlanDocument withChecks(List<RecordedCheck> others) {
        Stream<Finding> kept = findings.stream().filter(finding -> !CheckCode.includes(finding.code()));
        Stream<Finding> ofChecks = others.stream().flatMap(check -> check.findings().stream());
        ObjectNode changed = copy();
        changed.set(FINDINGS, Json.treeOf(Stream.concat(kept, ofChecks).toList()));
        changed.set(CHECKS, Json.treeOf(others));
        return new PlanDocument(changed).withView(view -> view.withChecks(others));
    }

    /** Writes the fingerprint into the view, which forms show. */
    public PlanDocument withFingerprint(Class<? extends PreflightResult> type) {
        return withView(view -> view.withHash(fingerprint(type)));
    }

    public PlanDocument withView(UnaryOperator<StoredView> change) {
        return new PlanDocument(
                copy().set(VIEW, change.apply(view().orElseThrow()).whole()));
    }

    /** Returns a shallow copy, in which only top-level fields may be replaced. */
    private ObjectNode copy() {
        return json.objectNode().setAll(json);
    }

    public String text() {
        return json.toString();
    }
}
