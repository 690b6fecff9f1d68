package io.quiesce.record.seal.chain;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** An export, as a zip archive or unpacked in a folder. Nothing is unpacked, and no link is followed. */
public final class AuditExport implements SealedFiles, Closeable {

    private static final Set<String> FOLDERS = Set.of("seals/", "events/", "records/");

    /** Info-ZIP's extra field "Unicode Path". Java ignores it, but unzip names the file after it. */
    private static final short SECOND_NAME = 0x7075;

    private static final int BLOCK_BYTES = 8_192;
    private static final long MAX_RECORD_BYTES = 1L << 30;

    /** A seal covers 1,000 events of less than 8,000 bytes each. */
    private static final long MAX_OTHER_BYTES = 16L << 20;

    private final Path path;
    private final @Nullable ZipFile zip;

    public AuditExport(Path path) throws IOException {
        this.path = path.toRealPath();
        this.zip = Files.isDirectory(path) ? null : new ZipFile(path.toFile());
    }

    /** As {@link ChainVerifier#verify}. An archive is intact only if unpacking it gives the files that were verified. */
    public Verification verify(Set<Signer> trusted, Optional<String> expectedHash) throws IOException {
        requireSizes();
        Verification chain = ChainVerifier.verify(this, trusted, expectedHash);
        if (zip == null || !chain.faults().isEmpty()) {
            return chain;
        }
        return chain.with(findIndexMismatch(zip).stream()
                .map(subject -> new SealFault(
                        SealFault.Kind.CHANGED, subject, "Its content does not match the archive's index."))
                .toList());
    }

    /** A small archive can unpack to a thousand times its size. */
    private void requireSizes() throws IOException {
        for (ZipEntry entry : zip == null ? List.<ZipEntry>of() : Collections.list(zip.entries())) {
            long limit = SealedFiles.runIn(entry.getName()).isPresent() ? MAX_RECORD_BYTES : MAX_OTHER_BYTES;
            if (entry.getSize() > limit) {
                throw new IOException("The %s has %d bytes, expected at most %d MiB."
                        .formatted(ChainVerifier.file(entry.getName()), entry.getSize(), limit >> 20));
            }
        }
    }

    /** Fails beyond the size that the index gives, which Java does not enforce. */
    private static InputStream unpacked(ZipFile archive, ZipEntry entry) throws IOException {
        return new FilterInputStream(archive.getInputStream(entry)) {
            private long left = entry.getSize();

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int bytes = super.read(buffer, offset, length);
                left -= Math.max(bytes, 0);
                if (left < 0) {
                    throw new ZipException(ChainVerifier.file(entry.getName()) + " is larger than the index says");
                }
                return bytes;
            }
        };
    }

    /**
     * Returns the first file whose local entry differs from the archive's index. Only the index was verified, but an
     * unzip program may use either.
     */
    private Optional<String> findIndexMismatch(ZipFile index) throws IOException {
        try (ZipInputStream data = new ZipInputStream(new BufferedInputStream(Files.newInputStream(path)))) {
            long files = 0;
            for (ZipEntry found = data.getNextEntry(); found != null; found = data.getNextEntry()) {
                ZipEntry listed = index.getEntry(found.getName());
                if (listed == null
                        || hasSecondName(found)
                        || hasSecondName(listed)
                        || !isSame(data, unpacked(index, listed))) {
                    return Optional.of(ChainVerifier.file(found.getName()));
                }
                files++;
            }
            return files == index.size() ? Optional.empty() : Optional.of("the archive");
        } catch (ZipException | EOFException | IllegalArgumentException damaged) {
            return Optional.of("the archive");
        }
    }

    private static boolean hasSecondName(ZipEntry entry) {
        byte[] extra = entry.getExtra();
        ByteBuffer fields = ByteBuffer.wrap(extra == null ? new byte[0] : extra).order(ByteOrder.LITTLE_ENDIAN);
        // each field has a tag and a length of two bytes each, and then its data
        for (int at = 0; at + 4 <= fields.limit(); at += 4 + Short.toUnsignedInt(fields.getShort(at + 2))) {
            if (fields.getShort(at) == SECOND_NAME) {
                return true;
            }
        }
        return false;
    }

    /** Closes only the second stream. */
    private static boolean isSame(InputStream one, InputStream other) throws IOException {
        try (other) {
            byte[] block;
            do {
                block = one.readNBytes(BLOCK_BYTES);
                if (!Arrays.equals(block, other.readNBytes(BLOCK_BYTES))) {
                    return false;
                }
            } while (block.length == BLOCK_BYTES);
            return true;
        }
    }

    @Override
    public Stream<String> names() throws IOException {
        Stream<String> names = zip == null
                ? Files.walk(path, 2).skip(1).map(this::nameOf)
                : zip.stream().map(ZipEntry::getName);
        return names.filter(name -> !FOLDERS.contains(name));
    }

    /** Marks all but plain files as {@code ls -F} would, so that no seal covers their names. */
    private String nameOf(Path file) {
        String name =
                path.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return name;
        }
        return name + (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) ? "/" : "@");
    }

    @Override
    public InputStream open(String name) throws IOException {
        return zip == null ? Files.newInputStream(path.resolve(name)) : unpacked(zip, zip.getEntry(name));
    }

    @Override
    public void close() throws IOException {
        if (zip != null) {
            zip.close();
        }
    }
}
