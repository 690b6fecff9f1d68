package io.quiesce.automation.silences;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.automation.notifications.DeliveryFailedException;
import io.quiesce.automation.notifications.JsonServer;
import io.quiesce.core.basics.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The silences of Alertmanager's API v2. Negative matchers need version 0.22. */
record Alertmanager(JsonServer server) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * Creates a silence, or moves the end of the one with this id.
     *
     * @param id empty if there is none yet
     * @return the id, which is another one if the silence had lapsed
     */
    String silence(String id, Map<String, String> matchers, String comment, Instant now, Instant until)
            throws DeliveryFailedException {
        ObjectNode silence = Json.object()
                .put("createdBy", "Quiesce")
                .put("comment", comment)
                .put("startsAt", now.toString())
                .put("endsAt", until.toString());
        // with another start, Alertmanager would replace the silence
        active(id, now).ifPresent(known -> silence.put("id", id).set("startsAt", known.path("startsAt")));
        ArrayNode all = silence.putArray("matchers");
        new TreeMap<>(matchers).forEach((label, regex) -> add(all, label, regex, true));
        add(all, "alertname", "Quiesce.*", false);
        String answer = server.send("POST", "/api/v2/silences", silence.toString(), now, TIMEOUT);
        return Json.parse(answer)
                .map(body -> body.path("silenceID").asText())
                .filter(found -> found.matches("[\\w-]{1,255}"))
                .orElseThrow(() -> new DeliveryFailedException("the response has no silence id"));
    }

    void expire(String id, Instant now) throws DeliveryFailedException {
        if (active(id, now).isPresent()) {
            server.send("DELETE", "/api/v2/silence/" + id, "", now, TIMEOUT);
        }
    }

    private Optional<JsonNode> active(String id, Instant now) throws DeliveryFailedException {
        try {
            return id.isEmpty()
                    ? Optional.empty()
                    : Json.parse(server.send("GET", "/api/v2/silence/" + id, "", now, TIMEOUT))
                            .filter(silence ->
                                    !silence.at("/status/state").asText().equals("expired"));
        } catch (DeliveryFailedException failed) {
            if (failed.isNotFound()) {
                return Optional.empty();
            }
            throw failed;
        }
    }

    private static void add(ArrayNode matchers, String label, String regex, boolean isEqual) {
        matchers.addObject()
                .put("name", label)
                .put("value", regex)
                .put("isRegex", true)
                .put("isEqual", isEqual);
    }
}
