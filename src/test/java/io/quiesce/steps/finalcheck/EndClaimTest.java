package io.quiesce.steps.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndClaimTest {

    @ParameterizedTest
    @CsvSource({
        "Host is off, OFF",
        "All hosts are off, OFF",
        "Ceph cluster is back, BACK",
        "The Galera cluster is back with open issues, BACK",
        "No host is off, NONE",
        "Not all hosts are back, NONE",
        "Node may be off, NONE"
    })
    void aLabelClaimsAPowerStateAlsoIfItNamesTheStack(String label, EndClaim claim) {
        assertThat(EndClaim.of(label, false)).isEqualTo(claim);
    }
}
