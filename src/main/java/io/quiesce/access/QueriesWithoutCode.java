package io.quiesce.access;

import org.camunda.bpm.engine.filter.Filter;
import org.camunda.bpm.engine.impl.AbstractQuery;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandInterceptor;
import org.camunda.bpm.engine.impl.interceptor.Session;
import org.camunda.bpm.engine.impl.interceptor.SessionFactory;
import org.camunda.bpm.engine.impl.persistence.entity.FilterEntity;
import org.camunda.bpm.engine.impl.persistence.entity.FilterManager;

/** Applies the {@link ExpressionCheck} before the engine runs a query or a filter, and before it saves a filter. */
public final class QueriesWithoutCode extends AbstractProcessEnginePlugin {

    @Override
    public void preInit(ProcessEngineConfigurationImpl engine) {
        engine.getCustomPreCommandInterceptorsTxRequired().add(new CheckedQueries());
        engine.getCustomSessionFactories().add(new CheckedFilters());
    }

    private static final class CheckedQueries extends CommandInterceptor {

        @Override
        public <T> T execute(Command<T> command) {
            if (command instanceof AbstractQuery<?, ?> query) {
                ExpressionCheck.query(query);
            }
            return next.execute(command);
        }
    }

    private static final class CheckedFilters implements SessionFactory {

        @Override
        public Class<?> getSessionType() {
            return FilterManager.class;
        }

        @Override
        public Session openSession() {
            return new FilterManager() {

                @Override
                public Filter insertOrUpdateFilter(Filter filter) {
                    ExpressionCheck.filter(filter.getName(), filter.getQuery());
                    return super.insertOrUpdateFilter(filter);
                }

                /** The validator applies only when the filter is run. An older filter can still be read and deleted. */
                @Override
                public FilterEntity findFilterById(String id) {
                    FilterEntity filter = super.findFilterById(id);
                    if (filter != null) {
                        AbstractQuery<?, ?> kept = filter.getQuery();
                        kept.addValidator(query -> ExpressionCheck.filter(filter.getName(), query));
                    }
                    return filter;
                }
            };
        }
    }
}
