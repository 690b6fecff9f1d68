package io.quiesce.core.database;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;

/**
 * Spring's {@link JdbcClient} with the conversions that the stores share. A parameter may be an {@link Instant}, or an
 * enum, which is stored by its name. A result is either a record, see {@link RecordMapper}, or the value of the first
 * column. Thread-safe; works in the caller's transaction.
 */
public final class SqlClient {

    private final JdbcClient jdbc;
    private final Map<Class<?>, RecordMapper<?>> mappers = new ConcurrentHashMap<>();

    public SqlClient(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param values one for each {@code ?}; none if the statement has named parameters */
    public BoundStatement sql(String sql, @Nullable Object... values) {
        JdbcClient.StatementSpec statement = jdbc.sql(sql);
        return new BoundStatement(statement).params(values);
    }

    /** Runs an insert, update or delete, and returns the number of affected rows. */
    public int update(String sql, @Nullable Object... values) {
        return sql(sql, values).update();
    }

    /** Inserts one row, and returns the value that the database has generated for its column {@code no}. */
    public long insertNumbered(String sql, @Nullable Object... values) {
        KeyHolder key = new GeneratedKeyHolder();
        sql(sql, values).statement.update(key, "no");
        return Objects.requireNonNull(key.getKey(), "the database gave the new row no number")
                .longValue();
    }

    private static @Nullable Object toParameter(@Nullable Object value) {
        if (value instanceof Instant time) {
            return SqlTimes.toParameter(time);
        }
        return value instanceof Enum<?> constant ? constant.name() : value;
    }

    @SuppressWarnings("NullAway") // as with JdbcClient, a query for a nullable column can return null
    private <T> RowMapper<T> mapper(Class<T> type, int column) {
        if (type.isRecord()) {
            RecordMapper<?> mapper = mappers.computeIfAbsent(type, RecordMapper::of);
            return (row, index) -> type.cast(mapper.mapRow(row, index));
        }
        return (row, index) -> type.cast(RecordMapper.readColumn(row, column, type));
    }

    /** A statement with its parameters. Not thread-safe. */
    public final class BoundStatement {

        private final JdbcClient.StatementSpec statement;

        private BoundStatement(JdbcClient.StatementSpec statement) {
            this.statement = statement;
        }

        /** Binds the next positional parameters. */
        public BoundStatement params(@Nullable Object... values) {
            for (Object value : values) {
                statement.param(toParameter(value));
            }
            return this;
        }

        /** Binds {@code :name}. A collection is expanded for {@code in (:name)}, but its elements are not converted. */
        public BoundStatement param(String name, @Nullable Object value) {
            statement.param(name, toParameter(value));
            return this;
        }

        public BoundStatement namedParams(Map<String, ?> values) {
            values.forEach(this::param);
            return this;
        }

        /** Returns the number of affected rows. */
        public int update() {
            return statement.update();
        }

        public <T> List<T> list(Class<T> type) {
            return list(mapper(type, 1));
        }

        public <T> List<T> list(RowMapper<T> mapper) {
            return statement.query(mapper).list();
        }

        public <T> Set<T> set(Class<T> type) {
            return statement.query(mapper(type, 1)).set();
        }

        /** Returns empty for no row, or for the value NULL. More than one row is an error. */
        public <T> Optional<T> optional(Class<T> type) {
            return optional(mapper(type, 1));
        }

        public <T> Optional<T> optional(RowMapper<T> mapper) {
            return statement.query(mapper).optional();
        }

        /** Anything but exactly one row is an error. */
        public <T> T single(Class<T> type) {
            return statement.query(mapper(type, 1)).single();
        }

        /** Returns an entry for each row, unordered. Unless they are records, the key is the first column and the value the last. */
        public <K, V> Map<K, V> toMap(Class<K> keyType, Class<V> valueType) {
            return statement.query(rows -> {
                RowMapper<K> key = mapper(keyType, 1);
                RowMapper<V> value = mapper(valueType, rows.getMetaData().getColumnCount());
                Map<K, V> entries = new HashMap<>();
                for (int index = 0; rows.next(); index++) {
                    entries.put(key.mapRow(rows, index), value.mapRow(rows, index));
                }
                return entries;
            });
        }

        public void forEachRow(RowCallbackHandler handler) {
            statement.query(handler);
        }
    }
}
