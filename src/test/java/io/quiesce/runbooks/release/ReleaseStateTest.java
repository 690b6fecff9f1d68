package io.quiesce.runbooks.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.runbooks.release.ReleaseState.Signature;
import io.quiesce.runbooks.release.ReleaseState.SignatureKind;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleaseStateTest {

    private static final SamePerson SAME = String::equalsIgnoreCase;
    private static final List<String> APPROVER = List.of("approver");

    private static List<Signature> signed(SignatureKind kind) {
        return List.of(new Signature(kind, "alan", Instant.EPOCH, ""));
    }

    @Test
    void anEditorNeedsOneApproverWhoIsNoEditorOfTheContent() {
        ReleaseState state = new ReleaseState(List.of("edith", "emil"), List.of("edith", "emil"), List.of());

        assertThat(state.missing()).isOne();
        assertThat(state.refusal("alan", APPROVER, SAME)).isEmpty();
        assertThat(state.other("alan", SAME)).contains("edith");
        assertThat(state.refusal("Emil", APPROVER, SAME)).get().asString().contains("emil");
        assertThat(state.refusal("adam", List.of("administrator"), SAME)).isPresent();
        assertThat(state.refusal("ci", List.of("approver", ServiceAccounts.GROUP), SAME))
                .contains(ServiceAccounts.NO_PERSON);
    }

    @Test
    void whatAServiceAccountDeployedNeedsTwoApprovers() {
        ReleaseState unsigned = new ReleaseState(List.of("ci"), List.of(), List.of());
        ReleaseState once = new ReleaseState(List.of("ci"), List.of(), signed(SignatureKind.FIRST));

        assertThat(unsigned.missing()).isEqualTo(2);
        assertThat(unsigned.refusal("alan", APPROVER, SAME)).isEmpty();
        assertThat(unsigned.other("alan", SAME)).isEmpty();
        assertThat(once.missing()).isOne();
        assertThat(once.refusal("ALAN", APPROVER, SAME)).isPresent();
        assertThat(once.other("anna", SAME)).contains("alan");
    }

    @Test
    void nobodyReleasesTwice() {
        ReleaseState released = new ReleaseState(List.of(), List.of(), signed(SignatureKind.FINAL));

        assertThat(released.missing()).isZero();
        assertThat(released.refusal("anna", APPROVER, SAME)).isPresent();
    }
}
