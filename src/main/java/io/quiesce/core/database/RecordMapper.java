package io.quiesce.core.database;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Maps a row to a record by name: the component {@code isInDoubt} reads the column or alias {@code is_in_doubt}. An enum
 * is read by its name, and a nested record reads its own components from the same row. A missing column is an error, and
 * so is NULL for a primitive. Thread-safe.
 *
 * <p>Spring's own record mapper knows no nested records. It also asks the driver for each {@link Instant}, which costs
 * an exception per value on PostgreSQL.
 */
public final class RecordMapper<T> implements RowMapper<T> {

    private interface ComponentReader {
        @Nullable
        Object read(ResultSet row) throws SQLException;
    }

    private final Constructor<T> constructor;
    private final List<ComponentReader> readers;

    private RecordMapper(Class<T> type, Map<String, Function<String, ?>> parsers) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            this.constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " has no canonical constructor", e);
        }
        this.readers = Stream.of(components)
                .map(component -> reader(component, parsers))
                .toList();
    }

    /** Inspects the record by reflection, so keep the result. */
    public static <T> RecordMapper<T> of(Class<T> type) {
        return of(type, Map.of());
    }

    /** @param parsers by column, for texts that hold JSON or a list; they are not called for NULL */
    public static <T> RecordMapper<T> of(Class<T> type, Map<String, Function<String, ?>> parsers) {
        return new RecordMapper<>(type, parsers);
    }

    @Override
    public T mapRow(ResultSet row, int index) throws SQLException {
        @Nullable Object[] values = new Object[readers.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = readers.get(i).read(row);
        }
        return BeanUtils.instantiateClass(constructor, values);
    }

    private static ComponentReader reader(RecordComponent component, Map<String, Function<String, ?>> parsers) {
        String column = JdbcUtils.convertPropertyNameToUnderscoreName(component.getName());
        Class<?> type = component.getType();
        Function<String, ?> parser = parsers.get(column);
        if (parser != null) {
            return row -> {
                String text = row.getString(column);
                return text == null ? null : parser.apply(text);
            };
        }
        if (type.isRecord()) {
            RecordMapper<?> nested = of(type, parsers);
            return row -> nested.mapRow(row, 0);
        }
        return row -> {
            Object value = readColumn(row, row.findColumn(column), type);
            if (value == null && type.isPrimitive()) {
                throw new IllegalStateException(
                        "the column %s is NULL, expected a value of type %s".formatted(column, type));
            }
            return value;
        };
    }

    static @Nullable Object readColumn(ResultSet row, int column, Class<?> type) throws SQLException {
        if (type == Instant.class) {
            return SqlTimes.readOrNull(row, column);
        }
        if (type.isEnum()) {
            return DefaultConversionService.getSharedInstance().convert(row.getString(column), type);
        }
        return JdbcUtils.getResultSetValue(row, column, type);
    }
}
