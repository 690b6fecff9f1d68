package io.quiesce.stacks.vxvm.cluster;

import static io.quiesce.stacks.vxvm.Samples.answered;
import static io.quiesce.stacks.vxvm.Samples.ended;
import static io.quiesce.stacks.vxvm.cluster.Fixtures.assertUnreadable;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.Samples;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterModeTest {

    private static final ClusterMode KNOWS_NOTHING =
            new ClusterMode(false, CvmRole.OUT, Optional.empty(), Optional.empty());

    @ParameterizedTest
    @CsvSource({
        "MASTER, MASTER",
        "SLAVE, SLAVE",
        "PRIMARY, MASTER",
        "Primary, MASTER",
        "Secondary, SLAVE",
        "master, MASTER",
        "role not set, NOT_SET"
    })
    void readsTheWordsOfAllVersions(String word, CvmRole role) {
        assertThat(read("mode: enabled: cluster active - " + word + "\nmaster: mozart\n"))
                .isEqualTo(new ClusterMode(true, role, Optional.of("mozart"), Optional.empty()));
    }

    @Test
    void readsANodeThatIsJoining() {
        assertThat(read(Samples.MODE_JOINING))
                .isEqualTo(new ClusterMode(true, CvmRole.NOT_SET, Optional.of("mozart"), Optional.of("joining")));
    }

    @Test
    void takesThePrimaryForTheMaster() {
        assertThat(read("mode: enabled: cluster active - PRIMARY\nprimary: mozart\n")
                        .master())
                .hasValue("mozart");
    }

    @Test
    void readsANodeThatIsOut() {
        assertThat(read(Samples.MODE_OUT))
                .isEqualTo(new ClusterMode(true, CvmRole.OUT, Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mode: disabled", "mode: booted", "mode: not-running"})
    void aVxconfigdThatIsNotEnabledKnowsNothing(String text) {
        assertThat(read(text)).isEqualTo(KNOWS_NOTHING);
    }

    @Test
    void refusesHalfAnAnswer() {
        assertUnreadable(() -> read("mode: enabled"));
        assertUnreadable(() -> read("mode: enabled: cluster active"));
        assertUnreadable(() -> read("mode: enabled: cluster active - MASTER")).hasMessageContaining("master: …");
        assertUnreadable(() -> ClusterMode.read(ended(1, "")));
        assertUnreadable(() -> ClusterMode.read(ended(1, Samples.MODE_OUT)));
    }

    @Test
    void aVersionThatIsNotSaidIsEmpty() {
        assertThat(ClusterMode.protocol(answered("Cluster running at protocol 120")))
                .hasValue(120);
        assertThat(ClusterMode.protocol(answered(""))).isEmpty();
        assertThat(ClusterMode.protocol(ended(1, "usage: vxdctl ."))).isEmpty();
        assertUnreadable(() -> ClusterMode.protocol(answered("Cluster running at protocol")));
    }

    private static ClusterMode read(String text) {
        return ClusterMode.read(answered(text));
    }
}
