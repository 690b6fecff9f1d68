package io.quiesce.web.answering;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import java.util.List;
import org.junit.jupiter.api.Test;

class SituationsTest {

    @Test
    void equalChangesShareAPhrase() {
        assertThat(Situations.phrases(List.of(
                        OpenChange.of("n2", "guest", "web", "the virtual machine web is stopped"),
                        OpenChange.of("n1", "guest", "db", "the virtual machine db is stopped"),
                        OpenChange.of("n1", "application", "shop", "shop is stopped"),
                        OpenChange.of("", "drawn", "noout is set", "noout is set"))))
                .containsExactly(
                        "noout is set",
                        "on n1, shop is stopped",
                        "on n1, n2, the virtual machines db, web are stopped");
    }
}
