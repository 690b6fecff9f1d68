package io.quiesce.vxvm.steps;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Limits a forced leave to the holders that two people agreed to cut off. These are the holders in the last drain
 * sample before the decision. The consent does not cover holders that appeared later.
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
        if (!record.isForced()) {
            return now;
        }
        List<Sample> samples = transcript.samples(rootId, SampleOpenVolumes.DRAIN);
        if (samples.isEmpty()) {
            return now;
        }
        Sample last = samples.get(samples.size() - 1);
        return beyond(last.left(), rows(last), now);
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
        try {
            return Stream.of(json.readValue(sample.rest(), Drains.Row[].class)).toList();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a sample of a drain cannot be read: " + e.getOriginalMessage(), e);
        }
    }
}
