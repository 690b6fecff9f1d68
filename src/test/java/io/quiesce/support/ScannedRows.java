package io.quiesce.support;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Counts the rows that H2 visits to answer queries. That shows a bad query plan without a clock. */
public final class ScannedRows {

    private static final Pattern SCAN_COUNT = Pattern.compile("scanCount: (\\d+)");

    private long count;

    private ScannedRows() {}

    public static long by(DataSource database, Consumer<JdbcClient> queries) throws SQLException {
        ScannedRows rows = new ScannedRows();
        try (Connection connection = database.getConnection()) {
            Connection counting = proxy(
                    Connection.class,
                    (self, method, arguments) -> method.getName().equals("prepareStatement")
                            ? rows.prepare(connection, (String) arguments[0])
                            : method.invoke(connection, arguments));
            queries.accept(JdbcClient.create(new SingleConnectionDataSource(counting, true)));
        }
        return rows.count;
    }

    /** Each call goes to the query and to its analysis, so that both have the same parameters. */
    private PreparedStatement prepare(Connection connection, String sql) throws SQLException {
        PreparedStatement query = connection.prepareStatement(sql);
        PreparedStatement analysis = connection.prepareStatement("explain analyze " + sql);
        return proxy(PreparedStatement.class, (self, method, arguments) -> {
            if (method.invoke(analysis, arguments) instanceof ResultSet plan && plan.next()) {
                SCAN_COUNT.matcher(plan.getString(1)).results().forEach(scan -> count += Long.parseLong(scan.group(1)));
            }
            return method.invoke(query, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
