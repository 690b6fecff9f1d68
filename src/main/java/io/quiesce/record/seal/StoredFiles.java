package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.seal.chain.Seal;
import io.quiesce.record.seal.chain.SealedFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Presents the database as the files of an export. Event lines are rebuilt from their rows, so verification detects an
 * altered row.
 */
record StoredFiles(SealRows rows) implements SealedFiles {

    static String lineOf(AuditEntry event) {
        return event.jsonLine() + "\n";
    }

    static String linesOf(List<AuditEntry> events) {
        return events.stream().map(StoredFiles::lineOf).collect(Collectors.joining());
    }

    @Override
    public Stream<String> names() {
        SealRows.Contents contents = rows.contents();
        return Stream.concat(
                rows.seals(Long.MIN_VALUE, contents.lastSeal()).flatMap(seal -> SealedFiles.fileNames(seal).stream()),
                contents.runs().stream().map(StoredFiles::nameOfRecord));
    }

    /** An id such as {@code ../x} must not become a path in an auditor's archive. */
    static String nameOfRecord(String run) {
        return SealedFiles.record(Seal.isValidName(run) ? run : DigestUtils.sha256Hex(run));
    }

    @Override
    public InputStream open(String name) throws IOException {
        Optional<String> run = SealedFiles.runIn(name);
        if (run.isPresent()) {
            return new GZIPInputStream(partsOf(run.get()));
        }
        long seal = SealedFiles.numberIn(name).orElse(0L);
        String text = name.equals(SealedFiles.events(seal))
                ? linesOf(rows.findEvents(seal))
                : rows.text(seal, name.equals(SealedFiles.seal(seal)) ? "body" : "signature");
        return new ByteArrayInputStream(text.getBytes(UTF_8));
    }

    /** Loads each part only when the reader reaches it. */
    private InputStream partsOf(String run) {
        Iterator<Optional<byte[]>> parts = IntStream.iterate(0, part -> part + 1)
                .mapToObj(part -> rows.part(run, part))
                .takeWhile(Optional::isPresent)
                .iterator();
        return new SequenceInputStream(new Enumeration<InputStream>() {
            @Override
            public boolean hasMoreElements() {
                return parts.hasNext();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(parts.next().orElseThrow());
            }
        });
    }
}
