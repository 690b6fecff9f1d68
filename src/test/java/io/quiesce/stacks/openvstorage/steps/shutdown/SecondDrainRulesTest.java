package io.quiesce.stacks.openvstorage.steps.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsent;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondDrainRulesTest {

    private static final Target E1 = new Target("ovs", "e1");
    private static final RunningGuests NONE = new RunningGuests(Map.of(), Map.of(), false);
    private static final RunningGuests RUNNING = new RunningGuests(
            Map.of(
                    E1,
                    List.of(new VirtualMachine(
                            "db",
                            Optional.empty(),
                            DomainState.RUNNING,
                            false,
                            false,
                            false,
                            Optional.of(List.of()),
                            false))),
            Map.of(),
            false);
    private static final RunningGuests UNREAD = new RunningGuests(
            Map.of(),
            Map.of(E1, new Reading.NotRead<>("no route", new NotStarted(NotStarted.Reason.UNREACHABLE, "no route"))),
            false);

    private static Set<String> nodes(String node) {
        return node == null ? Set.of() : Set.of(node);
    }

    private static SecondDrainRules laterRound(boolean isPatched, String answer) {
        return new SecondDrainRules(false, isPatched, Set.of(), answer, Set.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    # first round | asked off | answer | recovered | missed writes | new snapshots
    true          |           | ''     |           | false         | false
    true          |           | retry  |           | true          | true
    true          |           | skip   |           | false         | true
    true          |           | ''     | e1        | true          | true
    true          | e2        | retry  |           | false         | true
    false         |           | retry  | e1        | false         | false
    """)
    void aQuestionOrARecoveredNodeOutdatesTheFlush(
            boolean isFirstRound,
            String askedOff,
            String answer,
            String recovered,
            boolean hasMissed,
            boolean needsNew) {
        SecondDrainRules rules = new SecondDrainRules(isFirstRound, false, nodes(askedOff), answer, nodes(recovered));

        assertThat(rules.mayHaveMissedWrites()).isEqualTo(hasMissed);
        assertThat(rules.needsNewSnapshots(NONE)).isEqualTo(needsNew);
        assertThat(List.of(RUNNING, UNREAD)).allMatch(rules::needsNewSnapshots);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_DUE, false, false, NOT_DUE",
        "DUE, false, true, NOT_DUE",
        "NOT_DUE, true, true, DONE_AFTER_PATCH",
        "DONE_AFTER_PATCH, true, false, DONE_AFTER_PATCH"
    })
    void flushesOnceAfterWritesAndOnceAfterAPatch(
            SecondFlushState state, boolean isPatched, boolean mustFlush, SecondFlushState next) {
        assertThat(laterRound(isPatched, "").mustFlush(state)).isEqualTo(mustFlush);
        assertThat(laterRound(isPatched, "").afterFlush()).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({"false, skip, false", "false, retry, true", "true, '', true"})
    void stopsGuestsOnlyAfterAPatchOrARetry(boolean isPatched, String answer, boolean mayStop) {
        assertThat(laterRound(isPatched, answer).mayStop(RUNNING)).isEqualTo(mayStop);
        assertThat(laterRound(isPatched, answer).mayStop(UNREAD)).isFalse();
    }

    @Test
    void aRecoveredNodeLosesItsExcuse() {
        SecondDrainRules rules = new SecondDrainRules(true, false, Set.of("off"), "", Set.of("back"));

        assertThat(rules.excused(Set.of("back", "silent"), new FlushConsent(Set.of("vp1/a"), Set.of("vp1/b"))))
                .containsExactly("off", "silent", "vp1/a");
    }
}
