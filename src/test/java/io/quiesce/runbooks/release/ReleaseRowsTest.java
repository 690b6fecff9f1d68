package io.quiesce.runbooks.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class ReleaseRowsTest extends StoreFixture {

    @Test
    void storesASignature() {
        ReleaseRows rows = new ReleaseRows(jdbc, clock);
        rows.add("digest", ReleaseState.SignatureKind.FINAL, "bob", "fine");

        assertThat(rows.findSignatures("digest"))
                .containsExactly(new ReleaseState.Signature(ReleaseState.SignatureKind.FINAL, "bob", NOW, "fine"));
    }
}
