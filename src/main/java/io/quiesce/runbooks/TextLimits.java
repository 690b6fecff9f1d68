package io.quiesce.runbooks;

import jakarta.ws.rs.core.Response.Status;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.reflection.MetaObject;
import org.apache.ibatis.session.Configuration;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.db.DbEntity;
import org.camunda.bpm.engine.impl.db.entitymanager.cache.CachedDbEntity;
import org.camunda.bpm.engine.impl.db.entitymanager.cache.DbEntityState;
import org.camunda.bpm.engine.impl.db.sql.DbSqlSession;
import org.camunda.bpm.engine.impl.history.event.UserOperationLogEntryEventEntity;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.interceptor.CommandContextListener;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Refuses any text from a person that is longer than its column. The database would refuse it too, but the person never
 * sees that error, and not every database names the column.
 *
 * <p>The check inspects the entities just before the engine writes them. Nothing has changed at that point, and no kind
 * of request needs a rule of its own.
 */
final class TextLimits extends CommandInterceptor implements CommandContextListener {

    private static final String LENGTHS =
            """
            select table_name, column_name, character_maximum_length from information_schema.columns
            where table_schema = current_schema and lower(table_name) like 'act%'
            and character_maximum_length is not null""";

    private final Supplier<JdbcClient> jdbc;
    private volatile @Nullable Map<String, Long> lengths;

    TextLimits(Supplier<JdbcClient> jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public <T> T execute(Command<T> command) {
        CommandContext context = Context.getCommandContext();
        if (context.getAuthenticatedUserId() != null) {
            // the engine ignores a listener that is already registered
            context.registerCommandContextListener(this);
        }
        return next.execute(command);
    }

    @Override
    public void onCommandContextClose(CommandContext context) {
        DbSqlSession session = context.getDbSqlSession();
        context.getDbEntityManager().getDbEntityCache().getCachedEntities().stream()
                // check the operation log last: it repeats the person's texts under other field names
                .sorted(Comparator.comparing(entity -> entity.getEntity() instanceof UserOperationLogEntryEventEntity))
                .flatMap(entity -> statement(session, entity)
                        .flatMap(id -> tooLong(session.getSqlSession().getConfiguration(), id, entity.getEntity()))
                        .stream())
                .findFirst()
                .ifPresent(sentence -> {
                    throw new RequestRefused(Status.BAD_REQUEST, "", sentence);
                });
    }

    @Override
    public void onCommandFailed(CommandContext context, Throwable problem) {
        // a failed command writes nothing
    }

    /** Returns the id of the statement that will insert or update the entity; empty if it needs neither. */
    private static Optional<String> statement(DbSqlSession session, CachedDbEntity entity) {
        DbEntity written = entity.getEntity();
        if (entity.getEntityState() == DbEntityState.TRANSIENT) {
            return Optional.ofNullable(session.getDbSqlSessionFactory().getInsertStatement(written));
        }
        return entity.getEntityState() == DbEntityState.PERSISTENT && entity.isDirty()
                ? Optional.ofNullable(session.getDbSqlSessionFactory().getUpdateStatement(written))
                : Optional.empty();
    }

    private Optional<String> tooLong(Configuration statements, String id, DbEntity entity) {
        if (!statements.hasStatement(id)) {
            return Optional.empty();
        }
        BoundSql sql = statements.getMappedStatement(id).getBoundSql(entity);
        MetaObject fields = statements.newMetaObject(entity);
        return WrittenColumns.of(sql).entrySet().stream()
                .flatMap(column -> tooLong(fields, column.getKey(), column.getValue()).stream())
                .findFirst();
    }

    private Optional<String> tooLong(MetaObject fields, String column, String field) {
        if (!fields.hasGetter(field) || !(fields.getValue(field) instanceof String text)) {
            return Optional.empty();
        }
        long longest = lengths().getOrDefault(column.toLowerCase(Locale.ROOT), Long.MAX_VALUE);
        return text.codePointCount(0, text.length()) <= longest
                ? Optional.empty()
                : Optional.of("The text '%s' has %d characters, expected %d at the most."
                        .formatted(name(fields, field), text.length(), longest));
    }

    /** Names the text for the refusal. The sender knows a variable by its name, not by the entity's field. */
    private static String name(MetaObject fields, String field) {
        return field.startsWith("textValue")
                ? Stream.of("variableName", "name")
                        .filter(fields::hasGetter)
                        .map(fields::getValue)
                        .filter(Objects::nonNull)
                        .map(Object::toString)
                        .findFirst()
                        .orElse(field)
                : field;
    }

    /** Returns column lengths by keys like {@code act_ru_task.name_}. Cached, as the schema is fixed at run time. */
    private Map<String, Long> lengths() {
        Map<String, Long> known = lengths;
        if (known == null) {
            Map<String, Long> read = new TreeMap<>();
            jdbc.get().sql(LENGTHS).query(row -> {
                read.put((row.getString(1) + "." + row.getString(2)).toLowerCase(Locale.ROOT), row.getLong(3));
            });
            known = Map.copyOf(read);
            lengths = known;
        }
        return known;
    }
}
