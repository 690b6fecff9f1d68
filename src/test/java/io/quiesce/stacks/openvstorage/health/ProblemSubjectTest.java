package io.quiesce.stacks.openvstorage.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.stacks.openvstorage.node.Layer;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemSubjectTest {

    @ParameterizedTest
    @CsvSource({
        "node, NODE, ''",
        "disk x1, DISK, x1",
        "root disk, ROOT_DISK, ''",
        "queues, QUEUES, ''",
        "queue volumerouter, QUEUE, volumerouter",
        "Arakoon be1-abm, ARAKOON, be1-abm",
        "volumes, VOLUMES, ''",
        "volumes of vp1, VOLUMES_OF, vp1",
        "files of the probe on vp1, PROBE_FILES, vp1",
        "services behind ovs-watcher-framework, BEHIND, ovs-watcher-framework",
        "ovs-workers, SERVICE, ovs-workers"
    })
    void isReadFromTheTextThatItIsKeptAs(String text, SubjectKind kind, String name) {
        assertThat(ProblemSubject.of(text))
                .isEqualTo(new ProblemSubject(kind, name))
                .hasToString(text);
    }

    @ParameterizedTest
    @CsvSource({"RabbitMQ, FOUNDATION", "Arakoon ovsdb, ARAKOON", "ovs-volumedriver_vp1, VPOOL", "clock,", "vPool vp1,"
    })
    void isInTheLayerOfItsService(String text, Layer layer) {
        assertThat(ProblemSubject.of(text).layer()).isEqualTo(Optional.ofNullable(layer));
    }

    @Test
    void refusesAMissingOrSuperfluousName() {
        assertThatThrownBy(() -> new ProblemSubject(SubjectKind.VPOOL, ""))
                .hasMessage("the subject 'vPool ' is called '', expected a name");
        assertThatThrownBy(() -> new ProblemSubject(SubjectKind.CLOCK, "m1")).hasMessageEndingWith("expected none");
        assertThatThrownBy(() -> ProblemSubject.of("")).hasMessageContaining("expected a text");
    }
}
