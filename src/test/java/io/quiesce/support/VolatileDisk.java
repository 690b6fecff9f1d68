package io.quiesce.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * A disk in memory that holds one H2 database. A power cut keeps what was forced, and a random subset of the page
 * writes and truncations since. Thread-safe.
 */
public final class VolatileDisk implements AutoCloseable {

    private static final int PAGE = 4096;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(PAGE);

    /** H2 creates paths by reflection, so they find their disk by its name. */
    private static final Map<String, VolatileDisk> DISKS = new ConcurrentHashMap<>();

    private final String name;
    private final List<Consumer<List<ByteBuffer>>> unforced = new ArrayList<>();
    private List<ByteBuffer> forced = new ArrayList<>();
    private List<ByteBuffer> cached = new ArrayList<>();
    private Hook beforeForce = () -> {};
    private volatile boolean inUse;

    /** What a power cut has left. Pages are shared, and never changed. */
    public record Image(List<ByteBuffer> pages) {}

    /** Runs when most is at stake: the pages are written, but not yet forced. */
    public interface Hook {
        void run() throws IOException;
    }

    public VolatileDisk(String name) {
        this.name = name;
        FilePath.register(new Scheme());
        DISKS.put(name + ".mv.db", this);
    }

    /** The part of a JDBC URL that names the database. */
    public String path() {
        return "volatile:memFS:/" + name;
    }

    public synchronized void beforeForce(Hook hook) {
        beforeForce = hook;
    }

    /** Returns what a power cut would leave now. The disk itself carries on. */
    public synchronized Image cut(Random random) {
        List<ByteBuffer> pages = new ArrayList<>(forced);
        double share = random.nextDouble();
        unforced.stream().filter(write -> random.nextDouble() < share).forEach(write -> write.accept(pages));
        return new Image(pages);
    }

    public boolean isInUse() {
        return inUse;
    }

    /** Replaces the contents. The database must be closed. */
    public synchronized void boot(Image image) {
        assertThat(inUse).as("the database is open").isFalse();
        unforced.clear();
        forced = new ArrayList<>(image.pages());
        cached = new ArrayList<>(image.pages());
    }

    @Override
    public void close() {
        DISKS.remove(name + ".mv.db");
    }

    private synchronized FileChannel open() {
        inUse = true;
        return new OpenFile();
    }

    private synchronized int readPage(ByteBuffer target, long position) {
        if (position >= length()) {
            return -1;
        }
        int offset = (int) (position % PAGE);
        int length = Math.min(target.remaining(), PAGE - offset);
        target.put(cached.get((int) (position / PAGE)).slice(offset, length));
        return length;
    }

    private synchronized int writePage(ByteBuffer source, long position) {
        int index = (int) (position / PAGE);
        int offset = (int) (position % PAGE);
        int length = Math.min(source.remaining(), PAGE - offset);
        byte[] page = new byte[PAGE];
        readPage(ByteBuffer.wrap(page), position - offset);
        source.get(page, offset, length);
        change(pages -> {
            pages.addAll(Collections.nCopies(Math.max(0, index + 1 - pages.size()), ZEROS));
            pages.set(index, ByteBuffer.wrap(page));
        });
        return length;
    }

    private synchronized void change(Consumer<List<ByteBuffer>> write) {
        write.accept(cached);
        unforced.add(write);
    }

    private synchronized void flush() throws IOException {
        beforeForce.run();
        unforced.forEach(write -> write.accept(forced));
        unforced.clear();
    }

    private synchronized long length() {
        return (long) cached.size() * PAGE;
    }

    /** The H2 file system {@code volatile:}. */
    public static final class Scheme extends FilePathWrapper {

        @Override
        public String getScheme() {
            return "volatile";
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            VolatileDisk disk = DISKS.get(getName());
            return disk == null ? super.open(mode) : disk.open();
        }

        @Override
        public boolean exists() {
            VolatileDisk disk = DISKS.get(getName());
            return disk == null ? super.exists() : disk.length() > 0;
        }
    }

    private final class OpenFile extends FileBaseDefault {

        @Override
        protected void implCloseChannel() {
            inUse = false;
        }

        @Override
        public synchronized int read(ByteBuffer target, long position) {
            return readPage(target, position);
        }

        @Override
        public synchronized int write(ByteBuffer source, long position) {
            return writePage(source, position);
        }

        @Override
        protected void implTruncate(long size) {
            change(pages -> pages.subList((int) Math.min(size / PAGE, pages.size()), pages.size())
                    .clear());
        }

        @Override
        public void force(boolean metadata) throws IOException {
            flush();
        }

        @Override
        public long size() {
            return length();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) {
            return new FileLock(this, position, size, shared) {
                @Override
                public boolean isValid() {
                    return true;
                }

                @Override
                public void release() {}
            };
        }
    }
}
