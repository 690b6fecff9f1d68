package io.quiesce.story.powercut;

import io.quiesce.story.Story;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.Test;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/**
 * What forcing H2's file costs a shutdown of Open vStorage. The hosts answer at once and waits are skipped, so the
 * ratio is that of Quiesce's own time. The file is in {@code target}, because a temporary folder may be in memory.
 */
@DirtiesContext
@TestPropertySource(
        properties =
                "spring.datasource.url=jdbc:h2:metered:async:./target/forced-writes/${random.uuid};DB_CLOSE_ON_EXIT=FALSE")
class ForcedWritesBench extends Story<ScriptedOpenVStorage> {

    private static final int PAIRS = 5;
    private static final AtomicBoolean FORCING = new AtomicBoolean(true);
    private static final AtomicLong FORCES = new AtomicLong();
    private static final AtomicLong FORCE_NANOS = new AtomicLong();

    static {
        FilePath.register(new MeteredPath());
    }

    ForcedWritesBench() {
        super(ScriptedOpenVStorage::new);
    }

    @Test
    void comparesShutdownsWithAndWithoutForcing() {
        System.out.printf("first start: %s%n", forces());
        shutDown(false);

        double[] ratios = IntStream.range(0, PAIRS)
                .mapToDouble(pair -> shutDown(true) / shutDown(false))
                .sorted()
                .toArray();

        System.out.printf(
                Locale.ROOT,
                "ratio: median %.2f, range %.2f to %.2f, at a load of %.1f%n",
                ratios[PAIRS / 2],
                ratios[0],
                ratios[PAIRS - 1],
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /** Returns the seconds of one shutdown, and brings the cluster back. */
    private double shutDown(boolean forcing) {
        FORCING.set(forcing);
        jdbc.sql("checkpoint sync").update();
        FORCES.set(0);
        FORCE_NANOS.set(0);
        long began = System.nanoTime();
        start("open-vstorage-shutdown").approve().endsAt("End_EnvironmentIsOff");
        double seconds = (System.nanoTime() - began) / 1e9;
        System.out.printf(Locale.ROOT, "shutdown: %.2f s, %s%n", seconds, forcing ? forces() : "not forced");
        FORCING.set(false);
        start("open-vstorage-restart").approve().endsAt("End_EnvironmentIsBack");
        return seconds;
    }

    private static String forces() {
        return String.format(Locale.ROOT, "%d forces of %.2f ms", FORCES.get(), FORCE_NANOS.get() / 1e6 / FORCES.get());
    }

    /** The H2 file system {@code metered:}, which either times each force or skips it. */
    public static final class MeteredPath extends FilePathWrapper {

        @Override
        public String getScheme() {
            return "metered";
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            return new MeteredFile(super.open(mode));
        }
    }

    private static final class MeteredFile extends FileBaseDefault {

        private final FileChannel file;

        MeteredFile(FileChannel file) {
            this.file = file;
        }

        @Override
        public void force(boolean metadata) throws IOException {
            if (FORCING.get()) {
                long began = System.nanoTime();
                file.force(metadata);
                FORCE_NANOS.addAndGet(System.nanoTime() - began);
                FORCES.incrementAndGet();
            }
        }

        @Override
        public synchronized int read(ByteBuffer target, long position) throws IOException {
            return file.read(target, position);
        }

        @Override
        public synchronized int write(ByteBuffer source, long position) throws IOException {
            return file.write(source, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
