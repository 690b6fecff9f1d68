package io.quiesce.core.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import org.h2.engine.Constants;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * The H2 file system {@code durable:}, on which a commit survives a power cut. It wraps another one, as in
 * {@code jdbc:h2:durable:async:./quiesce}, and needs {@link #SETTINGS}. H2 creates its instances by reflection.
 */
public final class DurablePath extends FilePathWrapper {

    /** Each commit is written at once. Closing does not compact the file, because a power cut then can lose commits. */
    public static final String SETTINGS = ";WRITE_DELAY=0;MAX_COMPACT_TIME=0";

    /** Makes the scheme known to H2. Call it before the first connection; further calls are harmless. */
    public static void install() {
        FilePath.register(new DurablePath());
    }

    @Override
    public String getScheme() {
        return "durable";
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        FileChannel file = getBase().open(mode);
        return name.endsWith(Constants.SUFFIX_MV_FILE) ? new DurableFile(file) : file;
    }
}
