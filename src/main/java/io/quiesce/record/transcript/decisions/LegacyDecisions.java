package io.quiesce.record.transcript.decisions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.decisions.Decision.Confirmation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the decisions of releases that stored only what the form showed. No other code derives a decision from labels,
 * form data or the order of rows. The names here are those of the released versions, and never change.
 */
public final class LegacyDecisions {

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

    /** How the first release said that a node's state is unknown. */
    private static final String UNCLEAR = ": it could not be asked to go off, and whether it is off is not known";

    /**
     * A row of the decision table.
     *
     * @param isReleased whether an earlier release wrote the row, so that its typed columns are null
     * @param confirmTaskId the task at which a second person was asked; empty in a legacy row
     */
    public record StoredRow(Decision decision, boolean isReleased, String task, String confirmTaskId, String shown) {

        private boolean isConfirmation() {
            return decision.question() == Question.CONFIRM_FORCE;
        }

        private JsonNode shown(String variable) {
            return Json.parse(shown).orElse(MissingNode.getInstance()).path(variable);
        }
    }

    private LegacyDecisions() {}

    /** Returns the question that was recorded under this id. */
    public static Question question(String task) {
        return Question.withId(task).orElse(task.startsWith("Task_DecideLong") ? Question.LONG_WAIT : Question.CUSTOM);
    }

    /** Returns the decisions of a run's rows, with scope and confirmation filled in for legacy rows. */
    public static List<Decision> complete(List<StoredRow> rows) {
        Map<Integer, StoredRow> confirmations = confirmationsByRequest(rows);
        List<Decision> decisions = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            StoredRow row = rows.get(i);
            if (!row.isConfirmation()) {
                decisions.add(row.isReleased() ? read(row, Optional.ofNullable(confirmations.get(i))) : row.decision());
            }
        }
        return decisions;
    }

    /**
     * Pairs each confirmation with the latest earlier legacy row that has the requester and choice which its form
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
        return row.isReleased()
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
     * Returns the scope of a forced decision if only the rows of an earlier release's form are known. It covers exactly
     * those rows, even if the list was truncated.
     *
     * @param drain the drain that the first person saw; missing if there was none
     * @param rows the rows that the second person sees
     */
    public static DecisionScope forceScope(String task, String choice, JsonNode drain, JsonNode rows) {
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
