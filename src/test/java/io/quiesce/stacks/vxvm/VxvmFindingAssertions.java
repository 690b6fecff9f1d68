package io.quiesce.stacks.vxvm;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingCode;
import io.quiesce.core.facts.FindingSeverity;
import java.util.List;

/** Assertions on the findings of a leave or a join. The {@code assertOnly} methods ignore findings that inform. */
public abstract class VxvmFindingAssertions {

    public abstract List<Finding> findings();

    /** Returns the findings that block or need consent. */
    public List<Finding> graver() {
        return findings().stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .toList();
    }

    public void assertOnlyBlocks(String subject, FindingCode code, Object... values) {
        assertThat(graver()).containsExactly(blocks(subject, code, values));
    }

    public void assertBlocks(String subject, FindingCode code, Object... values) {
        assertThat(graver()).contains(blocks(subject, code, values));
    }

    public void assertOnlyAsks(String subject, FindingCode code, Object... values) {
        assertThat(graver()).containsExactly(needsConsent(subject, code, values));
    }

    public void assertInforms(String subject, FindingCode code, Object... values) {
        assertThat(findings()).contains(informs(subject, code, values));
    }
}
