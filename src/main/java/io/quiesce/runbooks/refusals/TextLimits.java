package io.quiesce.runbooks.refusals;

import io.quiesce.core.refusal.RequestRefused;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.ParameterMapping;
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
public final class TextLimits extends CommandInterceptor implements CommandContextListener {

    private static final String LENGTHS = """
            select table_name, column_name, character_maximum_length from information_schema.columns
            where table_schema = current_schema and lower(table_name) like 'act%'
            and character_maximum_length is not null""";

    private final JdbcClient jdbc;
    private volatile @Nullable Map<String, Long> lengths;

    public TextLimits(JdbcClient jdbc) {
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
        Configuration statements = session.getSqlSession().getConfiguration();
        List<CachedDbEntity> entities =
                new ArrayList<>(context.getDbEntityManager().getDbEntityCache().getCachedEntities());
        // check the operation log last: it repeats the person's texts under other field names
        entities.sort(Comparator.comparing(entity -> entity.getEntity() instanceof UserOperationLogEntryEventEntity));
        for (CachedDbEntity entity : entities) {
            statement(session, entity)
                    .filter(statements::hasStatement)
                    .ifPresent(id -> checkEntity(statements, id, entity.getEntity()));
        }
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

    private void checkEntity(Configuration statements, String id, DbEntity entity) {
        BoundSql sql = statements.getMappedStatement(id).getBoundSql(entity);
        MetaObject fields = statements.newMetaObject(entity);
        List<String> bound = sql.getParameterMappings().stream()
                .map(ParameterMapping::getProperty)
                .toList();
        WrittenColumns.parse(sql.getSql(), bound).forEach((column, field) -> checkField(fields, column, field));
    }

    private void checkField(MetaObject fields, String column, String field) {
        if (fields.hasGetter(field) && fields.getValue(field) instanceof String text) {
            long longest = lengths().getOrDefault(column.toLowerCase(Locale.ROOT), Long.MAX_VALUE);
            if (text.codePointCount(0, text.length()) > longest) {
                throw RequestRefused.wrong("The text '%s' has %d characters, expected %d at the most."
                        .formatted(name(fields, field), text.length(), longest));
            }
        }
    }

    /** Names the text for the refusal. The sender knows a variable by its name, not by the entity's field. */
    private static String name(MetaObject fields, String field) {
        if (field.startsWith("textValue")) {
            for (String getter : List.of("variableName", "name")) {
                if (fields.hasGetter(getter) && fields.getValue(getter) != null) {
                    return fields.getValue(getter).toString();
                }
            }
        }
        return field;
    }

    /** Returns column lengths by keys like {@code act_ru_task.name_}. Cached, as the schema is fixed at run time. */
    private Map<String, Long> lengths() {
        Map<String, Long> cached = lengths;
        if (cached == null) {
            Map<String, Long> read = new TreeMap<>();
            jdbc.sql(LENGTHS).query(row -> {
                read.put((row.getString(1) + "." + row.getString(2)).toLowerCase(Locale.ROOT), row.getLong(3));
            });
            cached = Map.copyOf(read);
            lengths = cached;
        }
        return cached;
    }
}
