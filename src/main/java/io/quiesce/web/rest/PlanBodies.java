package io.quiesce.web.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.Check;
import io.quiesce.core.api.Plan;
import io.quiesce.core.basics.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the stored view of a plan to the API's type. The view omits fields that do not apply. Pure. */
final class PlanBodies {

    private static final String SUBJECT = "the plan of a run";

    /** The fields of the view that become notes, each with its sentence template. */
    private static final List<Map.Entry<String, String>> NOTES = List.of(
            Map.entry("irreversible", "%s"),
            Map.entry("others", "%s"),
            Map.entry("from", "%s"),
            Map.entry("agreedBy", "The plan has changed since %s approved it."),
            Map.entry("drainLimit", "You are asked again if something fails, or if a wait takes longer than %s."),
            Map.entry("stallLimit", "You are asked earlier if a wait makes no progress for %s."));

    private PlanBodies() {}

    /** @param lastTime how long the last comparable run took, as a sentence */
    static Plan plan(JsonNode view, Optional<String> lastTime) {
        List<Plan.Finding> findings = list(view, "findings", Plan.Finding[].class);
        return new Plan(
                view.path("hash").asText(),
                view.path("title").asText(),
                view.path("reason").asText(),
                view.path("startedBy").asText(),
                findings.stream().anyMatch(finding -> finding.severity().equals("blocks")),
                Stream.concat(
                                NOTES.stream()
                                        .filter(note -> !view.path(note.getKey())
                                                .asText()
                                                .isEmpty())
                                        .map(note -> note.getValue()
                                                .formatted(
                                                        view.path(note.getKey()).asText())),
                                lastTime.stream())
                        .toList(),
                findings,
                list(view, "checks", Check[].class),
                list(view, "steps", Plan.Step[].class),
                list(view, "changes", Plan.Change[].class),
                list(view, "vms", Plan.Guest[].class),
                list(view, "volumes", Plan.Volume[].class),
                view.has("scripts") ? Json.readMap(SUBJECT, view.path("scripts").toString()) : Map.of());
    }

    private static <T> List<T> list(JsonNode view, String name, Class<T[]> type) {
        return view.hasNonNull(name) ? List.of(Json.read(SUBJECT, view.path(name), type)) : List.of();
    }
}
