package io.quiesce.steps;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.json.Json;
import io.quiesce.transcript.Transcript;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Finds the objects, such as nodes or volumes, whose failure a person chose to skip in a run. */
@Component
public final class Skipped {

    private final Transcript transcript;

    Skipped(Transcript transcript) {
        this.transcript = transcript;
    }

    /** Returns the names of the skipped objects. */
    public Set<String> of(String rootId) {
        return objects(failures(rootId, step -> true));
    }

    /** Like {@link #of(String)}, but only for the steps with these display names. */
    public Set<String> of(String rootId, Set<String> steps) {
        return objects(failures(rootId, steps::contains));
    }

    /** Counts the skipped failures of these steps. */
    int times(String rootId, Set<String> steps) {
        return failures(rootId, steps::contains).size();
    }

    private static Set<String> objects(List<JsonNode> failures) {
        Set<String> objects = new TreeSet<>();
        failures.forEach(failure -> failure.path("objects").forEach(object -> objects.add(object.asText())));
        return objects;
    }

    private List<JsonNode> failures(String rootId, Predicate<String> steps) {
        return transcript.shownWhen(rootId, "skip").stream()
                .map(shown -> Json.readTree("what a decision was about", shown).path("failure"))
                .filter(failure -> steps.test(failure.path("step").asText()))
                .toList();
    }
}
