package io.quiesce.steps;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.json.Json;
import io.quiesce.transcript.RecordedDecision;
import io.quiesce.transcript.Transcript;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Finds the nodes that a failure showed as unclear when a person chose to retry the step. */
@Component
public final class Retried {

    /** Earlier releases stored no list of unclear nodes. Their message for such a node began with this text. */
    private static final String SAID_EARLIER = "it could not be asked to go off, and whether it is off is not known";

    private final Transcript transcript;

    Retried(Transcript transcript) {
        this.transcript = transcript;
    }

    /**
     * Returns the node names; none unless the run's last decision was to retry this step.
     *
     * @param step the step name used in the failure
     */
    public Set<String> unclear(String rootId, String step) {
        List<RecordedDecision> last = transcript.lastDecisions(rootId, 1);
        if (last.isEmpty() || !last.get(0).choice().equals("retry")) {
            return Set.of();
        }
        String shown = transcript.lastShown(rootId).orElse("{}");
        return unclear(Json.readTree("what a decision was about", shown), step);
    }

    static Set<String> unclear(JsonNode shown, String step) {
        JsonNode failure = shown.path("failure");
        if (!failure.path("step").asText().equals(step)) {
            return Set.of();
        }
        Set<String> nodes = new TreeSet<>();
        if (failure.has("unclear")) {
            failure.path("unclear").forEach(node -> nodes.add(node.asText()));
        } else {
            String earlier = " " + failure.path("text").asText();
            failure.path("objects").forEach(node -> nodes.add(node.asText()));
            nodes.removeIf(node -> !earlier.contains(" " + node + ": " + SAID_EARLIER));
        }
        return nodes;
    }
}
