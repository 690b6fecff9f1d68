package io.quiesce.web.export;

import io.quiesce.record.transcript.BugReportText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs a bug report and its logs into an archive that is reproducible byte for byte. Entries carry the report's time
 * in UTC. They are not compressed, because the result would depend on the platform's compression library.
 */
final class ReportArchive {

    private ReportArchive() {}

    /**
     * A zip archive with {@code report.md} and the logs at their paths.
     *
     * @param at when the report was made
     */
    static byte[] pack(BugReportText report, Instant at) {
        LocalDateTime time = LocalDateTime.ofInstant(at, ZoneOffset.UTC);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            zip.setMethod(ZipOutputStream.STORED);
            add(zip, "report.md", report.markdown(), time);
            for (var log : new TreeMap<>(report.logs()).entrySet()) {
                add(zip, log.getKey(), log.getValue(), time);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes every byte", e);
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String path, String text, LocalDateTime time) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        ZipEntry entry = new ZipEntry(path);
        entry.setTimeLocal(time);
        entry.setSize(bytes.length);
        entry.setCrc(checksum.getValue());
        zip.putNextEntry(entry);
        zip.write(bytes);
        zip.closeEntry();
    }
}
