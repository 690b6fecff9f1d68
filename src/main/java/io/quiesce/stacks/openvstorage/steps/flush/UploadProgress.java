package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.steps.drain.DrainRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells for each unflushed volume when its reported size last changed, the only sign of progress it gives. Pure. */
final class UploadProgress {

    private UploadProgress() {}

    /** Returns the rows with their file, their guest and their progress since the rows of the previous poll. */
    static List<DrainRow> addTo(List<DrainRow> rows, List<DrainRow> previous, Map<String, String> disks, Instant now) {
        Map<String, DrainRow> before = new HashMap<>();
        previous.forEach(row -> before.put(row.key(), row));
        List<DrainRow> described = new ArrayList<>();
        for (DrainRow row : rows) {
            DrainRow earlier = before.getOrDefault(row.key(), row);
            boolean hasMoved =
                    row.bytes() != null && earlier.bytes() != null && !Objects.equals(row.bytes(), earlier.bytes());
            String movedAt = hasMoved ? now.toString() : earlier.progressAt();
            DiskName disk = DiskName.of(row.what(), disks);
            String progress = movedAt == null ? "none seen" : age(Duration.between(Instant.parse(movedAt), now));
            described.add(row.withUpload(disk.file(), disk.guest(), progress, movedAt));
        }
        return described;
    }

    private static String age(Duration age) {
        return age.toMinutes() < 1 ? "just now" : age.toMinutes() + " min ago";
    }
}
