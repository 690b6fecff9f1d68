package io.quiesce.steps;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.json.Json;
import io.quiesce.transcript.RecordedDecision;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Failure;
import io.quiesce.work.StepRefused;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Proves, from the decisions that were kept, that one person chose force and another confirmed it. */
@Component
public final class ConfirmedForce {

    /** A query limit above the number of decisions in any run. */
    static final int ALL = 10_000;

    private final Transcript transcript;

    ConfirmedForce(Transcript transcript) {
        this.transcript = transcript;
    }

    /** Returns the names of the nodes that the confirmation form showed as silent. The force covers only these. */
    public Set<String> silentNodes(String rootId) {
        return silentNodes(confirmation(rootId));
    }

    static Set<String> silentNodes(JsonNode shown) {
        Set<String> silent = new TreeSet<>();
        for (JsonNode row : shown.path("force").path("what")) {
            // earlier releases wrote the sentence only
            boolean answers = row.has("answers")
                    ? row.path("answers").asBoolean()
                    : row.path("state").asText().startsWith("up, but ");
            if (!answers) {
                silent.add(row.path("node").asText());
            }
        }
        return silent;
    }

    /**
     * Returns the names in the drain rows that the confirmation form listed. The force covers only these.
     *
     * @return empty if the form had no list, or only the beginning of a long one
     */
    public Optional<Set<String>> listedNames(String rootId) {
        return listedNames(confirmation(rootId));
    }

    static Optional<Set<String>> listedNames(JsonNode shown) {
        JsonNode rows = shown.path("force").path("what");
        return rows.isEmpty() || rows.size() >= Drains.MOST_ROWS
                ? Optional.empty()
                : Optional.of(Set.copyOf(rows.findValuesAsText("what")));
    }

    private JsonNode confirmation(String rootId) {
        return Json.readTree(
                "what a decision was about", transcript.lastShown(rootId).orElse("{}"));
    }

    /** Whether one person chose this force since the given time, and another confirmed it as the next decision. */
    public boolean wasConfirmed(String rootId, String choice, Instant since) {
        return wasConfirmed(transcript.lastDecisions(rootId, ALL), choice, since);
    }

    /** @param decisions the latest first */
    static boolean wasConfirmed(List<RecordedDecision> decisions, String choice, Instant since) {
        for (int i = 1; i < decisions.size(); i++) {
            if (!decisions.get(i).at().isBefore(since) && isConfirmed(decisions.get(i - 1), decisions.get(i), choice)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isConfirmed(RecordedDecision confirmation, RecordedDecision chosen, String choice) {
        return confirmation.task().equals("Task_ConfirmForce")
                && confirmation.choice().equals("confirm")
                && chosen.choice().equals(choice)
                && !confirmation.person().equals(chosen.person());
    }

    /**
     * The last two decisions of the run must be the choice and its confirmation, by two people.
     *
     * @throws StepRefused if they are not
     */
    public void mustBeConfirmed(Assignment assignment, String choice) {
        List<RecordedDecision> last = transcript.lastDecisions(assignment.rootId(), 2);
        if (last.size() < 2 || !isConfirmed(last.get(0), last.get(1), choice)) {
            String text = "Nobody chose '%s' and had it confirmed by a second person.".formatted(choice);
            throw new StepRefused(Failure.of(assignment.step(), text).skippedBy("Nothing is forced."));
        }
    }
}
