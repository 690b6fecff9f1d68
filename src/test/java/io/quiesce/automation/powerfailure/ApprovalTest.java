package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.powerfailure.Approval.ApprovalState;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.SampleCode;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApprovalTest {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");
    private static final Instant LATER = NOW.plusSeconds(60);
    private static final List<String> APPROVERS = List.of("approver");

    private static Approval asked(boolean backend) {
        return new Approval(
                1, List.of("c1"), backend, IfNotReady.ASK, "why", LATER, "olga", NOW, null, null, null, null);
    }

    private static Approval approved(String withdrawnBy) {
        return new Approval(
                1, List.of("c1"), false, IfNotReady.ASK, "why", LATER, "olga", NOW, "alan", NOW, withdrawnBy, null);
    }

    @Test
    void countsOnceASecondPersonHasAgreedAndUntilItsEnd() {
        assertThat(asked(false).state(NOW)).isEqualTo(ApprovalState.ASKED);
        assertThat(approved(null).state(NOW)).isEqualTo(ApprovalState.APPROVED);
        assertThat(approved(null).state(LATER)).isEqualTo(ApprovalState.OVER);
        assertThat(approved("olga").state(NOW)).isEqualTo(ApprovalState.WITHDRAWN);
    }

    @Test
    void countsForAFailureThatCameAfterwardsAndNotBefore() {
        assertThat(approved(null).covers("c1", NOW)).isTrue();
        assertThat(approved(null).covers("c1", NOW.minusSeconds(1))).isFalse();
        assertThat(approved(null).covers("c1", LATER)).isFalse();
        assertThat(approved(null).covers("c2", NOW)).isFalse();
        assertThat(asked(false).covers("c1", NOW)).isFalse();
    }

    @Test
    void needsAnApproverWhoDidNotAskForIt() {
        assertThat(asked(false).refusal("alan", APPROVERS, NOW, String::equalsIgnoreCase))
                .isEmpty();
        assertThat(asked(false).refusal("Olga", APPROVERS, NOW, String::equalsIgnoreCase))
                .hasValueSatisfying(why -> assertThat(why).contains("olga made this request"));
        assertThat(asked(false).refusal("omar", List.of("operator"), NOW, String::equalsIgnoreCase))
                .hasValueSatisfying(why -> assertThat(why).contains("the group 'approver'"));
    }

    @Test
    void cannotBeApprovedByAServiceAccount() {
        assertThat(asked(false)
                        .refusal("ci", List.of("approver", ServiceAccounts.GROUP), NOW, String::equalsIgnoreCase))
                .contains(ServiceAccounts.NO_PERSON);
    }

    @Test
    void cannotBeApprovedOnceItNoLongerWaits() {
        assertThat(approved(null).refusal("anna", APPROVERS, NOW, String::equalsIgnoreCase))
                .isPresent();
        assertThat(asked(false).refusal("alan", APPROVERS, LATER, String::equalsIgnoreCase))
                .isPresent();
    }

    @Test
    void coversAPlanThatOnlyInforms() {
        assertThat(asked(false).whyNotCovered(false, List.of(Finding.informs("n1", SampleCode.TEXT, "Fine."))))
                .isEmpty();
    }

    @Test
    void coversNoRiskThatNobodyKnewOf() {
        assertThat(asked(false)
                        .whyNotCovered(false, List.of(Finding.needsConsent("n1", SampleCode.TEXT, "It is silent."))))
                .contains("n1: It is silent.");
        assertThat(asked(false)
                        .whyNotCovered(false, List.of(Finding.blocks("n2", SampleCode.TEXT, "It has another name."))))
                .contains("n2: It has another name.");
    }

    @Test
    void coversTheBackendOnlyIfThatWasAskedFor() {
        assertThat(asked(false).whyNotCovered(true, List.of())).isPresent();
        assertThat(asked(true).whyNotCovered(true, List.of())).isEmpty();
    }

    @Test
    void namesFiveFindingsAndSaysHowManyMoreThereAre() {
        assertThat(asked(false)
                        .whyNotCovered(false, Collections.nCopies(7, Finding.blocks("n1", SampleCode.TEXT, "No."))))
                .hasValueSatisfying(why -> assertThat(why).endsWith("n1: No. And 2 more."));
    }
}
