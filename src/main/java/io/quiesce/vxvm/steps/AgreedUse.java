package io.quiesce.vxvm.steps;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.json.Json;
import io.quiesce.steps.DrainRow;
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

    private static final String SUBJECT = "a sample of a drain";

    private final Transcript transcript;

    AgreedUse(Transcript transcript) {
        this.transcript = transcript;
    }

    /** Returns the current holders that the consent does not cover; all of them if the leave is not forced. */
    List<DrainRow> uncoveredHolders(String rootId, LeaveRecord record, List<DrainRow> holders) {
        List<String> requests = record.isForced() ? transcript.shownWhen(rootId, "offline-anyway") : List.of();
        if (requests.isEmpty()) {
            return holders;
        }
        JsonNode drain =
                Json.readTree(SUBJECT, requests.get(requests.size() - 1)).path("drain");
        // people can write the variables of a form, so only a stored sample counts
        return transcript.samples(rootId, SampleOpenVolumes.DRAIN).stream()
                .filter(sample -> sample.left() == drain.path("left").asLong())
                .filter(sample -> Json.readTree(SUBJECT, sample.rest()).equals(drain.path("rows")))
                .findFirst()
                .map(sample -> uncoveredHolders(sample.left(), rows(sample), holders))
                .orElse(holders);
    }

    /**
     * A sample lists at most 100 holders. For the rest, the consent covers only their number.
     *
     * @param count the total number of holders in the sample
     * @param agreed the holders that the sample lists
     */
    static List<DrainRow> uncoveredHolders(long count, List<DrainRow> agreed, List<DrainRow> holders) {
        Set<String> agreedKeys = agreed.stream().map(AgreedUse::key).collect(Collectors.toSet());
        List<DrainRow> unnamed =
                holders.stream().filter(row -> !agreedKeys.contains(key(row))).toList();
        return unnamed.size() <= count - agreed.size() ? List.of() : unnamed;
    }

    private static String key(DrainRow row) {
        return row.state() + "\n" + row.what();
    }

    private static List<DrainRow> rows(Sample sample) {
        return List.of(Json.read(SUBJECT, sample.rest(), DrainRow[].class));
    }
}
