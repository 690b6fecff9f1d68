package io.quiesce.automation.notifications;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.impl.history.event.HistoricProcessInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.history.event.HistoryEventTypes;
import org.camunda.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.springframework.stereotype.Component;

/**
 * Records the end of a run in the engine's transaction, so that people hear only of a committed end. Listens to history
 * events, because the engine fires one for every end, including a deletion in Cockpit. The ends of read-only runs and
 * child runs are not recorded.
 */
@Component
final class EndedRuns extends AbstractProcessEnginePlugin {

    private final NotificationSettings settings;
    private final NotificationThreadRows threads;
    private final Clock clock;

    EndedRuns(NotificationSettings settings, NotificationThreadRows threads, Clock clock) {
        this.settings = settings;
        this.threads = threads;
        this.clock = clock;
    }

    @Override
    public void preInit(ProcessEngineConfigurationImpl configuration) {
        if (settings.isOn()) {
            List<HistoryEventHandler> handlers = new ArrayList<>(configuration.getCustomHistoryEventHandlers());
            handlers.add(new Listener());
            configuration.setCustomHistoryEventHandlers(handlers);
        }
    }

    /** Must not be a bean: Camunda's Spring Boot starter would register it a second time. */
    private final class Listener implements HistoryEventHandler {

        @Override
        public void handleEvent(HistoryEvent event) {
            if (event instanceof HistoricProcessInstanceEventEntity instance
                    && HistoryEventTypes.PROCESS_INSTANCE_END.getEventName().equals(event.getEventType())
                    && instance.getProcessInstanceId().equals(instance.getRootProcessInstanceId())) {
                threads.recordEnd(instance.getProcessInstanceId(), Instant.now(clock));
            }
        }

        @Override
        public void handleEvents(List<HistoryEvent> events) {
            events.forEach(this::handleEvent);
        }
    }
}
