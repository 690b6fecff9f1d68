package io.quiesce.runbooks.questions;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClaimTest {

    @Test
    void letsAPersonTakeAFreeTask() {
        assertThat(Claim.refusal(/* person= */ "olga", /* claimant= */ "olga", /* assignee= */ null))
                .isEmpty();
    }

    @Test
    void letsAPersonTakeTheirOwnTaskAgain() {
        assertThat(Claim.refusal("olga", "olga", "olga")).isEmpty();
    }

    @Test
    void refusesAClaimForSomebodyElse() {
        assertThat(Claim.refusal("olga", "bert", null))
                .contains("olga cannot claim a task for 'bert': people claim tasks only for themselves.");
    }

    @Test
    void refusesToClaimWhatSomebodyElseHasJustClaimed() {
        assertThat(Claim.refusal("olga", "olga", "bert"))
                .contains("bert has claimed this task. Anyone who may answer it can take it over from bert.");
    }
}
