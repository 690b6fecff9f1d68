package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.E1;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.M1;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.PLAN;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.SILENT;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.report;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.sample;
import static io.quiesce.stacks.openvstorage.steps.flush.TwoNodes.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.support.Sighting.Away;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsentVolumesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # flushed on e2 | e2           | e3         | go-on | finding
    true            | SHUT_DOWN    |            | false | FLUSHED_BEFORE e2
    true            | SHUT_DOWN    | SHUT_DOWN  | false | FLUSHED_BEFORE e2
    true            | SHUT_DOWN    | MAY_RUN    | true  |
    true            | SHUT_DOWN    | PROVED_OFF | true  | UNVERIFIED ovs
    true            | SHUT_DOWN    | PROVED_OFF | false |
    true            | PROVED_OFF   |            | true  | UNVERIFIED e2
    true            | PRESUMED_OFF |            | true  | UNVERIFIED e2
    true            | PRESUMED_OFF |            | false |
    true            | MAY_RUN      |            | true  |
    false           | SHUT_DOWN    |            | true  | UNVERIFIED ovs
    false           | SHUT_DOWN    | PROVED_OFF | true  | UNVERIFIED e3
    false           | PROVED_OFF   | PROVED_OFF | true  | UNVERIFIED ovs
    false           | PROVED_OFF   |            | false |
    false           | PROVED_OFF   | MAY_RUN    | true  |
    false           |              |            | true  |
    """)
    void aVolumeWithoutOwnerIsPassedOverOnlyIfItIsFlushedOrBeyondSaving(
            boolean wasFlushed, Away e2, Away e3, boolean goesOn, String finding) {
        Map<String, Away> away = new HashMap<>();
        away.compute("e2", (node, none) -> e2);
        away.compute("e3", (node, none) -> e3);

        AbsentVolumes absent =
                AbsentVolumes.judge(List.of("vp1/c"), wasFlushed ? Map.of("vp1/c", "e2") : Map.of(), away, goesOn);

        assertThat(absent.keys()).hasSize(finding == null ? 0 : 1);
        assertThat(absent.findings(PLAN))
                .map(found -> List.of(found.code(), found.subject()))
                .isEqualTo(Stream.ofNullable(finding)
                        .map(text -> text.split(" "))
                        .map(words -> List.of(ShutdownCode.valueOf(words[0]).id(), words[1]))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "OWNER_DOWN, m1, m1, 1",
        "NOT_LOCAL, m1, m1, 1",
        "PENDING, m1, m1, 0",
        "OWNER_DOWN, m1, nobody, 0",
        "OWNER_DOWN, e1, e1, 0"
    })
    void theVolumeOfALostNodeIsPassedOverUntilItFailsOverOrTheNodeAnswers(
            VolumeState state, String owner, String lost, int passedOver) {
        VolumeSample sample = Flush.sample(Map.of(E1, report(volume("b", "e1", state)), M1, SILENT));

        assertThat(AbsentVolumes.findOnLostNodes(sample, Map.of("vp1/b", owner), Set.of(lost)))
                .hasSize(passedOver);
    }

    @Test
    void passingOverOneVolumeKeepsTheOthers() {
        assertThat(sample(volume("a", "e1", VolumeState.OWNER_DOWN), volume("b", "m1", VolumeState.OWNER_DOWN))
                        .without(Set.of("vp1/a"))
                        .withoutOwner())
                .containsExactly("vp1/b");
    }
}
