package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HolderChangeTest {

    private static Optional<String> byOlga(@Nullable String before, @Nullable String after) {
        return new HolderChange("olga", "Approve plan", before, after).note();
    }

    @Test
    void saysWhoTookATaskFromWhom() {
        assertThat(byOlga("bert", "olga")).contains("olga took the task 'Approve plan' over from bert.");
    }

    @Test
    void saysWhoFreedTheTaskOfSomebodyElse() {
        assertThat(byOlga("bert", null))
                .contains("olga took the task 'Approve plan' away from bert. It is now unassigned.");
    }

    @Test
    void saysToWhomAnAdministratorGaveIt() {
        assertThat(byOlga(null, "carl")).contains("olga gave the task 'Approve plan' to carl.");
        assertThat(byOlga("bert", "carl")).contains("olga gave the task 'Approve plan' to carl, not bert.");
    }

    @Test
    void writesNoNoteUnlessAnotherPersonIsAffected() {
        assertThat(byOlga(null, "olga")).isEmpty();
        assertThat(byOlga("olga", null)).isEmpty();
        assertThat(byOlga("bert", "bert")).isEmpty();
    }
}
