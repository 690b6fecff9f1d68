package io.quiesce.record.seal;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * A compressed record that waits for its seal in a temporary file, because it may not fit into memory.
 *
 * @param hash of the uncompressed bytes
 */
record SpooledRecord(String runId, String hash, FileChannel file) {

    static SpooledRecord of(String runId, RecordsToSeal records) throws IOException {
        FileChannel file = temporaryFile();
        try {
            MessageDigest digest = DigestUtils.getSha256Digest();
            OutputStream compressed = new GZIPOutputStream(Channels.newOutputStream(file), 8192) {
                @Override
                public void close() throws IOException {
                    // leaves the file open
                    finish();
                    def.end();
                }
            };
            try (Writer out = new BufferedWriter(
                    new OutputStreamWriter(new DigestOutputStream(compressed, digest), StandardCharsets.UTF_8))) {
                records.write(runId, out);
            }
            return new SpooledRecord(runId, HexFormat.of().formatHex(digest.digest()), file);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** The file has no name on Unix, so a kill leaves nothing behind. */
    static FileChannel temporaryFile() throws IOException {
        return FileChannel.open(
                Files.createTempFile("quiesce-seal", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    InputStream compressed() throws IOException {
        return Channels.newInputStream(file.position(0));
    }
}
