package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a crash, a run shows the volumes to resynchronise and their progress until the cluster is whole. */
@Tag(Part.LAB)
class RecoveryIT extends VxScenarioIT {

    /** Returns the volume's progress text from each sample that lists it. */
    private List<String> progress(Run run, String volume) {
        List<String> progress = new ArrayList<>();
        for (JsonNode rows : samples(run, "recovery")) {
            rows.forEach(row -> {
                if (row.path("what").asText().equals(volume)) {
                    progress.add(row.path("left").asText());
                }
            });
        }
        return progress;
    }

    private static double number(String progress) {
        return Double.parseDouble(progress.substring(0, progress.indexOf(' ')));
    }

    @Test
    void theResynchronisationAfterACrashIsWatchedToItsEnd() {
        hosts.fault("vx-1", "slow-resync", Map.of("factor", 200));
        hosts.power("vx-3", "off");
        awaitEffect("left cluster uncleanly");
        awaitEffect("resync begun");

        Run run = start(ASSESS, Map.of("cluster", cluster(), "reason", "vx-3 has crashed", "drainLimit", "PT30M"));
        // this note comes after the notes for the other disk group
        awaitNote(run, "rawdg/rawvol needs recovery");
        hosts.fault("vx-1", "slow-resync", Map.of("factor", 20));
        // the volume with a log is done, the one without is not
        awaitUntil(() -> hosts.effects("resync done").size() == 2
                && progress(run, "oradg/archvol").stream().distinct().count() > 2);
        hosts.fix("vx-1", "slow-resync");

        assertEnd(run, "End_ClusterIsWhole");
        assertThat(notes(run))
                .anySatisfy(note -> assertThat(note).startsWith("vx-3 could not be queried: "))
                .anySatisfy(note -> assertThat(note).contains("oradg/archvol needs recovery", "no log: full resync"))
                .anySatisfy(note ->
                        assertThat(note).contains("oradg/oravol needs recovery", "partial resync: dirty region log"))
                .anySatisfy(
                        note -> assertThat(note).contains("rawdg/rawvol needs recovery", "partial resync: FastResync"));
        assertThat(notes(run)).last().asString().contains("has anything to resynchronise any more; not asked: vx-3");
        assertThat(happened("resync done").subList(0, 2)).containsExactlyInAnyOrder("oradg/oravol", "rawdg/rawvol");
        assertThat(progress(run, "oradg/archvol"))
                .filteredOn(text -> text.endsWith("% done"))
                .extracting(RecoveryIT::number)
                .isSorted()
                .allSatisfy(percent -> assertThat(percent).isBetween(0.0, 100.0));
        assertThat(samples(run, "recovery")).last().isEqualTo(Json.array());
    }
}
