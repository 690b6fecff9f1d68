package io.quiesce.vxvm.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Limits a forced leave to the holders that two people agreed to cut off. Both saw the sample on which the first of them
 * decided. Sampling goes on until the second confirms, and the consent does not cover holders of those later samples.
 */
@Component
final class AgreedUse {

    private final Transcript transcript;
    private final ObjectMapper json;

    AgreedUse(Transcript transcript, ObjectMapper json) {
        this.transcript = transcript;
        this.json = json;
    }

    /** Returns the current holders that the consent does not cover; all of them if the leave is not forced. */
    List<Drains.Row> beyond(String rootId, LeaveRecord record, List<Drains.Row> now) {
        List<String> requests = transcript.shownWhen(rootId, "offline-anyway");
        if (!record.isForced() || requests.isEmpty()) {
            return now;
        }
        JsonNode drain = tree(requests.get(requests.size() - 1)).path("drain");
        // people can write the variables of a form, so only a stored sample counts
        return transcript.samples(rootId, SampleOpenVolumes.DRAIN).stream()
                .filter(sample -> sample.left() == drain.path("left").asLong())
                .filter(sample -> tree(sample.rest()).equals(drain.path("rows")))
                .findFirst()
                .map(sample -> beyond(sample.left(), rows(sample), now))
                .orElse(now);
    }

    /**
     * A sample lists at most 100 holders. For the rest, the consent covers only their number.
     *
     * @param count the total number of holders in the sample
     * @param agreed the holders that the sample lists
     */
    static List<Drains.Row> beyond(long count, List<Drains.Row> agreed, List<Drains.Row> now) {
        List<Drains.Row> unnamed = beyond(agreed, now);
        return unnamed.size() <= count - agreed.size() ? List.of() : unnamed;
    }

    static List<Drains.Row> beyond(List<Drains.Row> agreed, List<Drains.Row> now) {
        Set<String> known = agreed.stream().map(AgreedUse::key).collect(Collectors.toSet());
        return now.stream().filter(row -> !known.contains(key(row))).toList();
    }

    private static String key(Drains.Row row) {
        return row.state() + "\n" + row.what();
    }

    private List<Drains.Row> rows(Sample sample) {
        return List.of(json.convertValue(tree(sample.rest()), Drains.Row[].class));
    }

    private JsonNode tree(String text) {
        try {
            return json.readTree(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a sample of a drain cannot be read: " + e.getOriginalMessage(), e);
        }
    }
}
