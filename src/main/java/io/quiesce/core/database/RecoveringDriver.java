package io.quiesce.core.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.h2.Driver;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * H2's driver, which also moves an {@link IdentityColumn} on if a crash has left it behind its rows. Any new connection
 * may be the one that opens the database, because H2 also closes it by itself, as on a full disk.
 */
public final class RecoveringDriver extends Driver {

    @Override
    public @Nullable Connection connect(String url, Properties settings) throws SQLException {
        Connection connection = super.connect(url, settings);
        if (connection != null) {
            recover(connection);
        }
        return connection;
    }

    private static void recover(Connection connection) throws SQLException {
        JdbcClient h2 = JdbcClient.create(new SingleConnectionDataSource(connection, true));
        try {
            IdentityColumn.readAll(h2).stream()
                    .filter(IdentityColumn::isBehind)
                    .forEach(column -> h2.sql(column.restartStatement()).update());
        } catch (DataAccessException e) {
            connection.close();
            throw e.getCause() instanceof SQLException cause ? cause : new SQLException(e);
        }
    }
}
