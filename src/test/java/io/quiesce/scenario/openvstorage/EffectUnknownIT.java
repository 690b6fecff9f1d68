package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.vxvm.VxScenarioIT;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deleting a run past its point of no return kills none of its commands and keeps its cluster lock. */
@Tag(Part.LAB)
class EffectUnknownIT extends VxScenarioIT {

    private static final Map<String, Object> SEEN = Map.of("reason", "vx-4 has left, as all members say");

    @Test
    void aDeletedLeaveKeepsTheClusterForAnAdministrator() {
        hosts.fault("vx-4", "volume-reopened", Map.of("volume", "rawdg/rawvol", "when", "leave"));
        Run run = leaving("vx-4");
        awaitEffect("leave begun");

        run.delete();

        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(notes(run))
                        .anySatisfy(note -> assertThat(note).contains("may still be leaving")));
        Desk.Answer other = tryToStart("operator", LEAVE, variablesFor("vx-2"));
        assertThat(other.ok()).isFalse();
        assertThat(other.message()).contains("effect is unknown", run.id());
        hosts.fix("vx-4", "volume-reopened");
        awaitEffect("left cluster");
        assertThat(leases()).as("nobody but a person may say what came of it").isEqualTo(1);

        assertThat(giveBack("operator", run).status()).isEqualTo(403);
        assertThat(giveBack("admin", run).status()).isEqualTo(200);

        assertThat(leases()).isZero();
        assertThat(notes(run)).anySatisfy(note -> assertThat(note).startsWith("admin checked the cluster"));
        assertThat(giveBack("admin", run).message()).contains("left no cluster locked");
    }

    private Desk.Answer giveBack(String person, Run run) {
        return new Desk(port, person).post("/runs/" + run.id() + "/give-back", SEEN);
    }
}
