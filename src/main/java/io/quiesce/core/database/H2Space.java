package io.quiesce.core.database;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Reclaims the space in an H2 file while the server runs. Thread-safe.
 *
 * <p>H2 writes each commit as a chunk, and reuses a chunk only when none of its pages is needed any more. Its own
 * housekeeping is off with {@link DurablePath#SETTINGS}, so one page would keep a whole chunk for ever. This class has
 * such pages written again with the next commit, which is forced like any other. It never moves a chunk.
 */
@Component
public final class H2Space {

    private static final long SLACK_BYTES = 32L << 20;

    /** Other commits wait while this much is written. */
    private static final int BYTES_PER_ROUND = 8 << 20;

    private static final int ALL_PERCENT = 100;

    private static final Logger log = LoggerFactory.getLogger(H2Space.class);

    private final DataSource pool;
    private final boolean isDurableFile;

    H2Space(DataSource pool, JdbcConnectionDetails address) {
        this.pool = pool;
        this.isDurableFile = address.getJdbcUrl().startsWith("jdbc:h2:durable:");
    }

    /** @param dataBytes an estimate, from H2's figures in whole per cent */
    public record Usage(long fileBytes, long dataBytes) {}

    public static Usage usageOf(Connection connection) throws SQLException {
        FileStore<?> file = storeOf(connection).getFileStore();
        long size = file.size();
        return new Usage(size, size * file.getFillRate() * file.getChunksFillRate() / ALL_PERCENT / ALL_PERCENT);
    }

    @Scheduled(initialDelay = 5000, fixedDelay = 5000)
    public void reclaim() {
        if (!isDurableFile) {
            return;
        }
        try (Connection connection = pool.getConnection()) {
            Usage usage = usageOf(connection);
            if (usage.fileBytes() > 2 * usage.dataBytes() + SLACK_BYTES) {
                rewriteSparseChunks(connection);
            }
        } catch (SQLException | MVStoreException e) {
            // the engine reports a database that cannot be used
            log.debug("no space could be reclaimed in the database file", e);
        }
    }

    public static void rewriteSparseChunks(Connection connection) throws SQLException {
        storeOf(connection).compact(ALL_PERCENT, BYTES_PER_ROUND);
    }

    private static MVStore storeOf(Connection connection) throws SQLException {
        SessionLocal session =
                (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
        return session.getDatabase().getStore().getMvStore();
    }
}
