package io.quiesce.runbooks.sandbox;

import io.quiesce.runbooks.rules.model.AllowedAccess;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.impl.db.DbEntity;
import org.camunda.bpm.engine.impl.el.VariableScopeElResolver;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.impl.juel.jakarta.el.ArrayELResolver;
import org.camunda.bpm.impl.juel.jakarta.el.BeanELResolver;
import org.camunda.bpm.impl.juel.jakarta.el.CompositeELResolver;
import org.camunda.bpm.impl.juel.jakarta.el.ELContext;
import org.camunda.bpm.impl.juel.jakarta.el.ELException;
import org.camunda.bpm.impl.juel.jakarta.el.ListELResolver;
import org.camunda.bpm.impl.juel.jakarta.el.MapELResolver;
import org.camunda.spin.json.SpinJsonNode;
import org.joda.time.DateTime;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names, properties and methods in an expression, as far as {@link AllowedAccess} allows. Anything else
 * fails the evaluation. Thread-safe.
 */
final class ReadOnlyResolver extends CompositeELResolver {

    /** Of these types, an expression may read each property that is a text, a number or a boolean. */
    private static final List<Class<?>> WITH_PLAIN_PROPERTIES =
            List.of(String.class, Date.class, DateTime.class, SpinJsonNode.class, ProcessDefinition.class);

    private final BeanELResolver getters = new BeanELResolver(true);

    ReadOnlyResolver() {
        add(new VariableScopeElResolver());
        add(new ArrayELResolver(true));
        add(new ListELResolver(true));
        add(new MapELResolver(true));
        add(getters);
    }

    /** Wraps an entity of the engine. It has no getter, so no function or serializer can reach the engine through it. */
    private static final class EngineObject {

        private final DbEntity entity;

        EngineObject(DbEntity entity) {
            this.entity = entity;
        }

        @Override
        public String toString() {
            return entity.getId();
        }
    }

    @Override
    public @Nullable Object getValue(ELContext context, @Nullable Object base, Object property) {
        Object target = base instanceof EngineObject wrapped ? wrapped.entity : base;
        if (target != null && !isReadable(context, target, property)) {
            throw new ELException("An expression may not read the property '%s'.".formatted(property));
        }
        Object value = super.getValue(context, target, property);
        return value instanceof DbEntity entity ? new EngineObject(entity) : value;
    }

    private boolean isReadable(ELContext context, Object base, Object property) {
        if (base instanceof DelegateExecution) {
            return AllowedAccess.EXECUTION_PROPERTIES.contains(property.toString());
        }
        if (WITH_PLAIN_PROPERTIES.stream().anyMatch(type -> type.isInstance(base))) {
            Class<?> type = getters.getType(context, base, property);
            return type != null && (type.isPrimitive() || type == Boolean.class || type == String.class);
        }
        return base instanceof Map || base instanceof List || base.getClass().isArray();
    }

    @Override
    public Object invoke(ELContext context, Object base, Object method, Class<?>[] types, Object[] arguments) {
        if (!(base instanceof DateTime) || !AllowedAccess.isDateMethod(method.toString(), arguments.length)) {
            throw new ELException("An expression may not call the method '%s'.".formatted(method));
        }
        return getters.invoke(context, base, method, types, arguments);
    }

    @Override
    public void setValue(ELContext context, @Nullable Object base, Object property, @Nullable Object value) {
        throw new ELException("An expression may not set '%s'.".formatted(property));
    }
}
