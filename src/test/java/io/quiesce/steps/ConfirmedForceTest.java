package io.quiesce.steps;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.json.Json;
import io.quiesce.transcript.RecordedDecision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConfirmedForceTest {

    @Test
    void coversOnlyTheNodesThatTheFormShowedAsSilent() {
        List<AwaitedNodeRow> rows = List.of(
                new AwaitedNodeRow("node n1", "n1", "it cannot be reached, but its power is still on", false),
                new AwaitedNodeRow("node n2", "n2", "up, but no disk of it is mounted", true));
        String shown = Json.write(Map.of("force", Map.of("choice", "force-off", "what", rows)));

        assertThat(ConfirmedForce.silentNodes(Json.readTree("a form", shown))).isEqualTo(Set.of("n1"));
    }

    @Test
    void isReadFromTheSentencesOfAnEarlierRelease() {
        String shown =
                """
                {"force": {"what": [{"node": "n1", "state": "it cannot be reached"},
                                    {"node": "n2", "state": "up, but no disk of it is mounted"}]}}""";

        assertThat(ConfirmedForce.silentNodes(Json.readTree("a form", shown))).isEqualTo(Set.of("n1"));
    }

    @Test
    void anEmptyFormCoversNoNodes() {
        assertThat(ConfirmedForce.silentNodes(Json.readTree("a form", "{}"))).isEmpty();
    }

    private static RecordedDecision decision(int second, String task, String person, String choice) {
        return new RecordedDecision(Instant.ofEpochSecond(second), task, person, choice, "");
    }

    @Test
    void onePersonChoosesAndAnotherConfirmsAtOnce() {
        RecordedDecision chosen = decision(5, "Task_DecideLongFlush", "olga", "proceed");
        RecordedDecision confirmed = decision(6, "Task_ConfirmForce", "arne", "confirm");
        RecordedDecision other = decision(7, "Task_ResolveFailure", "olga", "retry");

        assertThat(proceed(other, confirmed, chosen)).isTrue();
        assertThat(proceed(confirmed, other, chosen)).as("something between").isFalse();
        assertThat(proceed(chosen)).isFalse();
        assertThat(proceed(decision(6, "Task_ConfirmForce", "olga", "confirm"), chosen))
                .as("one person")
                .isFalse();
        assertThat(proceed(decision(6, "Task_ConfirmForce", "arne", "refuse"), chosen))
                .isFalse();
        assertThat(proceed(confirmed, decision(5, "Task_DecideLongVmDrain", "olga", "destroy")))
                .isFalse();
        assertThat(proceed(confirmed, decision(2, "Task_DecideLongFlush", "olga", "proceed")))
                .as("of an earlier flush")
                .isFalse();
    }

    private static boolean proceed(RecordedDecision... latestFirst) {
        return ConfirmedForce.wasConfirmed(List.of(latestFirst), "proceed", Instant.ofEpochSecond(3));
    }

    /** A drain shows its first 100 rows, so a list of 100 may be incomplete. */
    @Test
    void onlyACompleteListLimitsTheForce() {
        assertThat(ConfirmedForce.listedNames(confirmationOfGuests(2))).contains(Set.of("vm0", "vm1"));
        assertThat(ConfirmedForce.listedNames(confirmationOfGuests(0))).isEmpty();
        assertThat(ConfirmedForce.listedNames(confirmationOfGuests(100))).isEmpty();
    }

    private static JsonNode confirmationOfGuests(int count) {
        var rows = IntStream.range(0, count)
                .mapToObj(i -> Map.of("what", "vm" + i))
                .toList();
        return Json.treeOf(Map.of("force", Map.of("what", rows)));
    }
}
