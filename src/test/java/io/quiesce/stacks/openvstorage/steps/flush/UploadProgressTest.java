package io.quiesce.stacks.openvstorage.steps.flush;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.steps.drain.DrainRow;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class UploadProgressTest {

    private List<DrainRow> rows = List.of();

    private DrainRow poll(int minute, long bytes) {
        DrainRow row = DrainRow.ofDisk("vp/a", "e1", "upload pending", "a.raw of db", OptionalLong.of(bytes));
        rows = UploadProgress.addTo(
                List.of(row), rows, Map.of("vp/a", "a.raw of db"), Instant.ofEpochSecond(60L * minute));
        return rows.get(0);
    }

    @Test
    void onlyAChangedSizeIsProgress() {
        assertThat(List.of(poll(0, 900), poll(1, 900), poll(2, 800), poll(14, 800)))
                .extracting(DrainRow::progress)
                .containsExactly("none seen", "none seen", "just now", "12 min ago");
    }

    @Test
    void anUnflushedVolumeNeverHasZeroBytesLeft() {
        assertThat(List.of(poll(0, 0)))
                .extracting(DrainRow::file, DrainRow::guest, DrainRow::left, DrainRow::size)
                .containsExactly(tuple("a.raw", "db", "unknown", null));
    }
}
