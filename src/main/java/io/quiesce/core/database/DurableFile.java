package io.quiesce.core.database;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.Optional;
import org.h2.store.fs.FileBaseDefault;
import org.jspecify.annotations.Nullable;

/**
 * An H2 database file whose writes are on the disk when they return. If the disk fails, so does the commit. Thread-safe.
 *
 * <p>H2 writes each commit as one chunk. Forcing only the important commits is not enough, because later writes can
 * destroy them. As of H2 2.6 ({@code RandomAccessStore}), there are four ways:
 *
 * <ul>
 *   <li>H2 may overwrite an old chunk as soon as a newer one replaces it. So every write is forced.
 *   <li>A chunk has no checksum, and counts as complete if its two ends match. So its first sector is written last.
 *   <li>H2 finds the newest chunk by way of older ones, which it may overwrite. It then silently opens an older state.
 *       So the file's header names the newest chunk before anything is overwritten.
 *   <li>H2 also opens an older state if a cleanly closed file lists an unused chunk that a power cut has damaged.
 *       So the file is never marked as cleanly closed.
 * </ul>
 *
 * <p>The file's format stays H2's own.
 */
final class DurableFile extends FileBaseDefault {

    /** The bytes that a disk writes either wholly or not at all. */
    static final int SECTOR = 512;

    private final FileChannel file;
    private final StoreHeader header = new StoreHeader();

    DurableFile(FileChannel file) {
        this.file = file;
    }

    @Override
    public synchronized int write(ByteBuffer source, long position) throws IOException {
        ByteBuffer bytes = source.slice();
        int length = bytes.remaining();
        if (StoreHeader.marksClean(bytes)) {
            updateHeader();
        } else if (position == 0 || length <= SECTOR) {
            writeAndForce(bytes, position);
        } else {
            writeChunk(bytes, position);
        }
        source.position(source.limit());
        return length;
    }

    private void writeChunk(ByteBuffer chunk, long position) throws IOException {
        if (position < file.size()) {
            updateHeader();
        }
        writeAndForce(chunk.slice(SECTOR, chunk.limit() - SECTOR), position + SECTOR);
        writeAndForce(chunk.slice(0, SECTOR), position);
        header.noteChunk(chunk, position);
    }

    private void updateHeader() throws IOException {
        Optional<ByteBuffer> update = header.pendingUpdate(file);
        if (update.isPresent()) {
            writeAndForce(update.get(), 0);
        }
    }

    private void writeAndForce(ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
        file.force(false);
    }

    // the inherited method is synchronized only because it moves the position; readers must not wait for a force
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void force(boolean metadata) throws IOException {
        file.force(metadata);
    }

    @Override
    public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
        return file.tryLock(position, size, shared);
    }

    @Override
    protected void implTruncate(long size) throws IOException {
        updateHeader();
        file.truncate(size);
        file.force(true);
    }

    @Override
    protected void implCloseChannel() throws IOException {
        file.close();
    }

    /** H2 names the file by this text in its errors. */
    @Override
    public String toString() {
        return file.toString();
    }
}
