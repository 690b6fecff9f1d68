package io.quiesce.stacks.openvstorage.steps.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.RestartComparison.Difference;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DifferencesViewTest {

    private static final Optional<Instant> AT = Optional.of(Instant.parse("2026-03-14T03:20:00Z"));
    private static final Difference ONE = new Difference("m1", "ovs-workers", "running", "stop/waiting", false);
    private static final Difference OTHER = new Difference("e1", "node", "up", "not answering: no route", false);

    @Test
    void saysThatNothingDiffersFromBeforeWhichShutdown() {
        DifferencesView view = DifferencesView.of(List.of(), AT);

        assertThat(view.headline()).isEqualTo("No differences from before the shutdown of 2026-03-14 03:20:00 UTC.");
        assertThat(view.rows()).isEmpty();
    }

    @Test
    void countsWhatDiffers() {
        assertThat(DifferencesView.of(List.of(ONE), AT).headline())
                .isEqualTo("1 thing differs from before the shutdown of 2026-03-14 03:20:00 UTC.");
        assertThat(DifferencesView.of(List.of(OTHER, ONE), AT).headline())
                .isEqualTo("2 things differ from before the shutdown of 2026-03-14 03:20:00 UTC.");
    }

    /** A person has started the VM since the shutdown, so the run must not ask about it. */
    @Test
    void whatRunsNowAndDidNotBeforeIsNoOpenIssue() {
        Difference more = new Difference("m3", "virtual machine build01", "not running", "running", true);

        assertThat(DifferencesView.of(List.of(more), AT).headline()).startsWith("Nothing is missing from before");
        assertThat(DifferencesView.of(List.of(more), AT).rows()).isEmpty();
        assertThat(DifferencesView.of(List.of(more, ONE), AT).headline()).startsWith("1 thing differs");
    }

    @Test
    void namesNoMomentWhenNoNodeIsKnownToHaveGoneDown() {
        assertThat(DifferencesView.of(List.of(), Optional.empty()).headline())
                .isEqualTo("No differences from before the shutdown.");
    }

    @Test
    void showsWhereWhatBeforeAndNow() {
        assertThat(DifferencesView.of(List.of(OTHER, ONE), AT).rows())
                .containsExactly(
                        new DifferencesView.DifferenceRow("e1", "node", "up", "not answering: no route"),
                        new DifferencesView.DifferenceRow("m1", "ovs-workers", "running", "stop/waiting"));
    }

    @Test
    void keepsWhatAFormShowsWithinBounds() {
        List<Difference> many =
                Collections.nCopies(500, new Difference("m1", "nginx", "running", "x".repeat(5000), false));

        DifferencesView view = DifferencesView.of(many, AT);

        assertThat(view.headline()).startsWith("500 things differ");
        assertThat(view.rows())
                .hasSize(200)
                .allSatisfy(row -> assertThat(row.now()).hasSize(400).endsWith("…"));
    }
}
