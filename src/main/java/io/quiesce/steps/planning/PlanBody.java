package io.quiesce.steps.planning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.Surveyed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.util.ConcurrentLruCache;

/** Writes and reads the JSON of a stored plan. Pure. */
public final class PlanBody {

    /** The JSON field of a stored plan that holds the digest of the view shown to the approver. */
    private static final String SHOWN = "shownSha256";

    /** The JSON field that holds the diagram's own acts. Plans stored by an earlier release lack it. */
    private static final String DRAWN = "drawn";

    /** The JSON field that says that the rows list every command. Those of earlier releases list changes only. */
    private static final String EVERY_COMMAND = "listsEveryCommand";

    /** The JSON fields that only a plan with checks has. */
    private static final String CHECKS = "checkResults";

    private static final String WITHOUT_CHECKS = "hashWithoutChecks";

    private static final String SUBJECT = "the plan of a run";

    /** The guards read several fields of the plan before each command. The trees are shared, so nobody may change one. */
    private static final ConcurrentLruCache<String, JsonNode> PARSED = new ConcurrentLruCache<>(4, PlanBody::parse);

    private PlanBody() {}

    static String write(Surveyed plan, DrawnPlan drawn, String viewDigest) {
        ObjectNode body = (ObjectNode) Json.treeOf(plan);
        drawn.findings().forEach(finding -> body.withArray("findings").add(Json.treeOf(finding)));
        body.set(DRAWN, Json.treeOf(drawn.rows()));
        return body.put(EVERY_COMMAND, true).put(SHOWN, viewDigest).toString();
    }

    public static List<Finding> findings(String body) {
        return List.of(Json.read(SUBJECT, tree(body).path("findings"), Finding[].class));
    }

    public static List<RecordedCheck> checks(String body) {
        JsonNode checks = tree(body).path(CHECKS);
        return checks.isArray() ? List.of(Json.read(SUBJECT, checks, RecordedCheck[].class)) : List.of();
    }

    /** Replaces the plan's checks, and the findings that repeat them. */
    static String withChecks(String body, List<RecordedCheck> checks, String hashWithoutChecks) {
        Stream<Finding> others = findings(body).stream().filter(finding -> !CheckCode.includes(finding.code()));
        Stream<Finding> ofChecks = checks.stream().flatMap(check -> check.findings().stream());
        ObjectNode changed = parse(body).put(WITHOUT_CHECKS, hashWithoutChecks);
        changed.set("findings", Json.treeOf(Stream.concat(others, ofChecks).toList()));
        return changed.set(CHECKS, Json.treeOf(checks)).toString();
    }

    static Optional<String> hashWithoutChecks(String body) {
        return Optional.ofNullable(tree(body).get(WITHOUT_CHECKS)).map(JsonNode::asText);
    }

    /** Extends a fingerprint to the plan's checks as they are stored. A plan without checks keeps it. */
    static String coveringChecks(String hash, String body) {
        JsonNode checks = tree(body).path(CHECKS);
        return checks.isArray() ? new Canonical(hash).add(checks.toString()).sha256() : hash;
    }

    public static Optional<List<DrawnRow>> drawnRows(String body) {
        JsonNode rows = tree(body).path(DRAWN);
        return rows.isArray() ? Optional.of(List.of(Json.read(SUBJECT, rows, DrawnRow[].class))) : Optional.empty();
    }

    static boolean listsEveryCommand(String body) {
        return tree(body).path(EVERY_COMMAND).asBoolean();
    }

    static Optional<String> viewDigest(String body) {
        return Optional.of(tree(body).path(SHOWN).asText()).filter(digest -> !digest.isEmpty());
    }

    static <T> T plan(String body, Class<T> type) {
        ObjectNode own = JsonNodeFactory.instance.objectNode();
        tree(body).properties().forEach(field -> own.set(field.getKey(), field.getValue()));
        return Json.read(SUBJECT, own.remove(List.of(SHOWN, EVERY_COMMAND, DRAWN, CHECKS, WITHOUT_CHECKS)), type);
    }

    static WholePlan wholePlan(String body, Class<? extends Surveyed> type) {
        return new WholePlan(plan(body, type), drawnRows(body).orElse(List.of()));
    }

    private static JsonNode tree(String body) {
        return PARSED.get(body);
    }

    private static ObjectNode parse(String body) {
        return Json.read(SUBJECT, body, ObjectNode.class);
    }
}
