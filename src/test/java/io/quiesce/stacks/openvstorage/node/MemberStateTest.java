package io.quiesce.stacks.openvstorage.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Section;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberStateTest {

    @ParameterizedTest
    @CsvSource({
        "0, Stable_master, LEADS, true, true, false",
        "0, Slave_steady_state 17, FOLLOWS, true, true, false",
        "0, master m1, LEADS, false, true, false",
        "0, follows m1, FOLLOWS, false, true, false",
        "0, Slave_discovered_other_master, CATCHES_UP, true, false, true",
        "0, Wait_for_promises, SEEKS_A_MASTER, true, false, true",
        "0, Novel_state, UNREADABLE, true, false, false",
        "1, Stable_master, UNKNOWN, true, false, false"
    })
    void onlyAMemberThatLeadsOrFollowsHasAVote(
            int exitCode,
            String line,
            MemberState.PaxosStanding standing,
            boolean proved,
            boolean votes,
            boolean mayPass) {
        MemberState state = MemberState.of(new Section("ovsdb", exitCode, List.of(line)));

        assertThat(state)
                .extracting(MemberState::standing, MemberState::proved, MemberState::isInSync, MemberState::mayRecover)
                .containsExactly(standing, proved, votes, mayPass);
    }

    @ParameterizedTest
    @CsvSource({
        "0, '', no output",
        "0, garbled, garbled",
        "1, refused, exit code 1",
        "137, '', in time",
        "2, MasterLookupResult, configuration store"
    })
    void aMemberWithoutAStateHasNoVoteAndTheCauseIsKept(int exitCode, String line, String cause) {
        MemberState state = MemberState.of(new Section("ovsdb", exitCode, List.of(line)));

        assertThat(state.isInSync()).isFalse();
        assertThat(state.said()).contains(cause);
    }
}
