package io.quiesce.core.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.h2.mvstore.DataUtils;

/**
 * Works out the header with which an H2 file names its newest chunk. Not thread-safe.
 *
 * <p>The header is one line of fields, stored in each of the first two blocks. A chunk begins with such a line too.
 * An encrypted file shows neither, and gets no update.
 */
final class StoreHeader {

    private static final int BLOCK = 4096;
    private static final String PREFIX = "H:2,";
    private static final String CLEAN = "clean";

    /** The header fields that name the newest chunk; empty until one is written. */
    private Map<String, String> newest = Map.of();

    /** Notes a chunk that is on the disk. It may be an old one, which compaction has moved. */
    void noteChunk(ByteBuffer chunk, long position) {
        Map<String, String> fields = fields(chunk, "chunk:");
        if (!fields.isEmpty() && version(fields) >= version(newest)) {
            fields.keySet().retainAll(Set.of("chunk", "version"));
            fields.put("block", Long.toHexString(position / BLOCK));
            newest = fields;
        }
    }

    /** Returns the bytes to write at the start of the file; empty if its header is up to date. */
    Optional<ByteBuffer> pendingUpdate(FileChannel file) {
        ByteBuffer start = ByteBuffer.allocate(DurableFile.SECTOR);
        DataUtils.readFully(file, 0, start);
        Map<String, String> stored = fields(start, PREFIX);
        Map<String, String> wanted = new HashMap<>(stored);
        wanted.putAll(newest);
        wanted.remove(CLEAN);
        return stored.isEmpty() || wanted.equals(stored) ? Optional.empty() : Optional.of(encode(wanted));
    }

    /** Whether these bytes are a header that marks the file as cleanly closed. */
    static boolean marksClean(ByteBuffer bytes) {
        return fields(bytes, PREFIX).containsKey(CLEAN);
    }

    private static long version(Map<String, String> fields) {
        return DataUtils.readHexLong(fields, "version", 0);
    }

    private static Map<String, String> fields(ByteBuffer bytes, String prefix) {
        String text = ISO_8859_1
                .decode(bytes.slice(0, Math.min(bytes.limit(), DurableFile.SECTOR)))
                .toString();
        Map<String, String> fields = new HashMap<>();
        if (text.startsWith(prefix)) {
            fields.putAll(
                    DataUtils.parseMap(text.lines().findFirst().orElseThrow().strip()));
            fields.remove("fletcher");
        }
        return fields;
    }

    private static ByteBuffer encode(Map<String, String> fields) {
        StringBuilder text = DataUtils.appendMap(new StringBuilder(), new HashMap<>(fields));
        byte[] checked = text.toString().getBytes(ISO_8859_1);
        DataUtils.appendMap(text, "fletcher", DataUtils.getFletcher32(checked, 0, checked.length));
        byte[] line = text.append('\n').toString().getBytes(ISO_8859_1);
        return ByteBuffer.allocate(2 * BLOCK).put(0, line).put(BLOCK, line);
    }
}
