package io.quiesce.runbooks.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.support.StoreFixture;
import org.junit.jupiter.api.Test;

class ReleaseRowsTest extends StoreFixture {

    @Test
    void aReplacementCountsOnlyWhileTheReplacedVersionExists() {
        createEngineTables();
        insert("ACT_RE_PROCDEF", "ID_", "shutdown:3");
        ReplacementRows rows = new ReplacementRows(jdbc);
        ReplacementRows.Row row = new ReplacementRows.Row("shutdown:3", "shutdown:2", "digest");
        rows.add(row);

        assertThat(rows.find("shutdown:3")).isEmpty();
        insert("ACT_RE_PROCDEF", "ID_", "shutdown:2");
        assertThat(rows.find("shutdown:3")).contains(row);
        assertThat(rows.hasDigest("digest")).isTrue();
        assertThat(rows.hasDigest("other")).isFalse();
    }

    @Test
    void storesASignature() {
        ReleaseRows rows = new ReleaseRows(jdbc, clock);
        rows.add("digest", ReleaseState.SignatureKind.FINAL, "bob", "fine");

        assertThat(rows.findSignatures("digest"))
                .containsExactly(new ReleaseState.Signature(ReleaseState.SignatureKind.FINAL, "bob", NOW, "fine"));
    }
}
