package io.quiesce.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.transcript.Transcript;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Finds the objects, such as nodes or volumes, whose failure a person chose to skip in a run. */
@Component
public final class Skipped {

    private final Transcript transcript;
    private final ObjectMapper json;

    Skipped(Transcript transcript, ObjectMapper json) {
        this.transcript = transcript;
        this.json = json;
    }

    /** Returns the names of the skipped objects. */
    public Set<String> of(String rootId) {
        return of(transcript.shownWhen(rootId, "skip"), step -> true, json);
    }

    /** Like {@link #of(String)}, but only for the steps with these display names. */
    public Set<String> of(String rootId, Set<String> steps) {
        return of(transcript.shownWhen(rootId, "skip"), steps::contains, json);
    }

    /** Counts the skipped failures of these steps. */
    int times(String rootId, Set<String> steps) {
        return failures(transcript.shownWhen(rootId, "skip"), steps::contains, json)
                .size();
    }

    static Set<String> of(Collection<String> shown, Predicate<String> steps, ObjectMapper json) {
        Set<String> skipped = new TreeSet<>();
        failures(shown, steps, json)
                .forEach(failure -> failure.path("objects").forEach(thing -> skipped.add(thing.asText())));
        return skipped;
    }

    private static List<JsonNode> failures(Collection<String> shown, Predicate<String> steps, ObjectMapper json) {
        List<JsonNode> failures = new ArrayList<>();
        for (String task : shown) {
            try {
                failures.add(json.readTree(task).path("failure"));
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(
                        "what a decision was about cannot be read: " + e.getOriginalMessage(), e);
            }
        }
        failures.removeIf(failure -> !steps.test(failure.path("step").asText()));
        return failures;
    }
}
