package io.quiesce.record.transcript.earlier;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decision.Confirmation;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Question;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * The migration that fills the typed columns of the decisions from before V30, which have only what their form showed.
 * No other code derives a decision from labels, form data or the order of rows.
 */
@Component
final class UntypedDecisions extends BaseJavaMigration {

    private static final Pattern WORD_START = Pattern.compile(" (\\w)");

    /** The step labels that decisions depend on, and whose bean name is not simply the label in camel case. */
    private static final Map<String, String> BEAN_BY_LABEL = Map.of(
            "Run command on nodes", "runCommand",
            "Wait until", "sampleCommand",
            "Wait until nodes are down", "waitUntilDown",
            "Record what runs", "recordRunningVirtualMachines");

    private static final Map<String, String> BEAN_BY_FORCE = Map.of(
            "destroy", "sampleVirtualMachines",
            "offline-anyway", "sampleOpenVolumes",
            "force-off", "lookForNodes",
            "force_boot", "lookAtRabbitMq");

    /** How a failure in format 1 says that a node's state is unknown. */
    private static final String UNCLEAR = ": it could not be asked to go off, and whether it is off is not known";

    /** @param confirmTaskId the task at which a second person was asked; empty in an untyped row */
    private record StoredRow(
            long no, Decision decision, boolean isUntyped, String task, String confirmTaskId, String shown) {

        private boolean isConfirmation() {
            return decision.question() == Question.CONFIRM_FORCE;
        }

        private JsonNode shown(String variable) {
            return Json.parse(shown).orElse(MissingNode.getInstance()).path(variable);
        }
    }

    @Override
    protected void init() {
        extractVersionAndDescription("V83__types_of_earlier_decisions", "V", false);
    }

    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        String sql = """
                update decision set question = ?, step = ?, objects = ?, unclear = ?, force_request = ?,
                    confirm_task_id = ?, confirmed_by = ?
                where no = ? and question is null""";
        for (String runId : jdbc.sql("select distinct root_id from decision where question is null")
                .query(String.class)
                .list()) {
            readAll(jdbc, runId)
                    .forEach((no, decision) -> jdbc.sql(sql)
                            .params(decision.question().value(), decision.step())
                            .param(Json.write(new TreeSet<>(decision.objects())))
                            .param(Json.write(new TreeSet<>(decision.unclear())))
                            .param(decision.forceful() ? "" : null)
                            .param(decision.confirmation()
                                    .map(Confirmation::taskId)
                                    .orElse(null))
                            .param(decision.confirmedBy().orElse(null))
                            .param(no)
                            .update());
        }
    }

    /** Like {@link Decisions#findByRun}, for a migration that comes before this one. */
    static List<Decision> findByRun(JdbcClient jdbc, String runId) {
        return readAll(jdbc, runId).values().stream()
                .filter(decision -> decision.question() != Question.CONFIRM_FORCE)
                .toList();
    }

    /** Returns a run's decisions by their numbers, each with its scope and confirmation. */
    private static Map<Long, Decision> readAll(JdbcClient jdbc, String runId) {
        List<StoredRow> rows = jdbc.sql("select * from decision where root_id = ? order by no")
                .param(runId)
                .query(UntypedDecisions::readRow)
                .list();
        Map<Integer, StoredRow> confirmations = confirmationsByRequest(rows);
        Map<Long, Decision> decisions = new TreeMap<>();
        for (int i = 0; i < rows.size(); i++) {
            StoredRow row = rows.get(i);
            decisions.put(
                    row.no(),
                    row.isUntyped() && !row.isConfirmation()
                            ? read(row, Optional.ofNullable(confirmations.get(i)))
                            : row.decision());
        }
        return decisions;
    }

    private static StoredRow readRow(ResultSet row, int index) throws SQLException {
        boolean isUntyped = row.getString("question") == null;
        String task = row.getString("task");
        Decision decision = isUntyped
                ? Decisions.read(row, Question.recordedAt(task), DecisionScope.NONE)
                : Decisions.read(row, index);
        String confirmTask = Objects.toString(row.getString("confirm_task_id"), "");
        return new StoredRow(row.getLong("no"), decision, isUntyped, task, confirmTask, row.getString("shown"));
    }

    /**
     * Pairs each confirmation with the latest earlier untyped row that has the requester and choice which its form
     * showed. The key is that row's index.
     */
    private static Map<Integer, StoredRow> confirmationsByRequest(List<StoredRow> rows) {
        Set<String> ofTypedRequests =
                rows.stream().map(StoredRow::confirmTaskId).collect(Collectors.toSet());
        Map<Integer, StoredRow> confirmations = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            StoredRow row = rows.get(i);
            if (row.isConfirmation() && !ofTypedRequests.contains(row.decision().taskId())) {
                JsonNode force = row.shown("force");
                int request = i - 1;
                while (request >= 0 && !isRequest(rows.get(request), force)) {
                    request--;
                }
                confirmations.putIfAbsent(request, row);
            }
        }
        return confirmations;
    }

    private static boolean isRequest(StoredRow row, JsonNode force) {
        Decision asked = row.decision();
        return row.isUntyped()
                && !row.isConfirmation()
                && force.path("choice").asText(asked.choice()).equals(asked.choice())
                && force.path("askedBy").asText(asked.person()).equals(asked.person());
    }

    private static Decision read(StoredRow row, Optional<StoredRow> second) {
        Decision stored = row.decision();
        String choice = stored.choice();
        DecisionScope scope = second.isEmpty() || choice.equals(Decision.SKIP)
                ? failureScope(row.shown("failure"))
                : forceScope(
                        row.task(),
                        choice,
                        row.shown("drain"),
                        second.get().shown("force").path("what"));
        Optional<Confirmation> confirmation = second.map(StoredRow::decision)
                .filter(answer ->
                        answer.choice().equals("confirm") && !answer.person().equals(stored.person()))
                .map(answer -> new Confirmation(answer.person(), answer.taskId()));
        return new Decision(
                stored.taskId(),
                stored.at(),
                stored.question(),
                choice,
                stored.person(),
                scope,
                second.isPresent(),
                confirmation);
    }

    private static DecisionScope failureScope(JsonNode failure) {
        String label = failure.path("step").asText();
        Set<String> objects = texts(failure.path("objects"));
        Set<String> unclear = texts(failure.path(failure.has("unclear") ? "unclear" : "objects"));
        if (!failure.has("unclear")) {
            String text = " " + failure.path("text").asText();
            unclear.removeIf(node -> !text.contains(" " + node + UNCLEAR));
        }
        return new DecisionScope(BEAN_BY_LABEL.getOrDefault(label, camelCase(label)), objects, unclear);
    }

    /**
     * Returns the scope of a forced decision from the rows of its form. It covers exactly
     * those rows, even if the list was truncated.
     *
     * @param drain the drain that the first person saw; missing if there was none
     * @param rows the rows that the second person sees
     */
    private static DecisionScope forceScope(String task, String choice, JsonNode drain, JsonNode rows) {
        boolean isFlush = task.equals("Task_DecideLongFlush")
                || (!task.equals("Task_DecideLongWait")
                        && Set.of("volume", "volumes")
                                .contains(drain.path("unit").asText()));
        String wait = isFlush ? "sampleFlush" : "sampleCommand";
        String step = choice.equals(Decision.PROCEED) ? wait : BEAN_BY_FORCE.getOrDefault(choice, "");
        Set<String> objects = new TreeSet<>();
        rows.forEach(row -> objects.add(key(step, row)));
        objects.remove("");
        return new DecisionScope(step, objects);
    }

    private static String key(String step, JsonNode row) {
        String node = row.path("node").asText();
        String state = row.path("state").asText();
        String shown = row.path("what").asText();
        String disk = row.path("disk").asText() + ", ";
        String what = shown.startsWith(disk) ? shown.substring(disk.length()) : shown;
        return switch (step) {
            case "sampleVirtualMachines" -> node + "/" + what;
            case "sampleFlush" -> what;
            case "sampleOpenVolumes" -> state + ": " + what;
            case "lookForNodes" -> row.path("answers").asBoolean(state.startsWith("up, but ")) ? "" : node;
            case "lookAtRabbitMq" -> node;
            default -> "";
        };
    }

    private static String camelCase(String label) {
        String joined = WORD_START
                .matcher(label)
                .replaceAll(start ->
                        String.valueOf(Character.toUpperCase(start.group(1).charAt(0))));
        return joined.isEmpty() ? "" : Character.toLowerCase(joined.charAt(0)) + joined.substring(1);
    }

    private static Set<String> texts(JsonNode array) {
        Set<String> texts = new TreeSet<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }
}
