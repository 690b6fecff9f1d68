package io.quiesce.run.execution;

import io.quiesce.run.execution.ScheduledTasks.Chore;
import java.time.Duration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Starts the periodic tasks once the application is ready: the heartbeat, the guard of the engine's name, the poll for
 * work and the removal of old job directories.
 */
@Component
record EngineStartup(
        ScheduledTasks scheduledTasks,
        Workers workers,
        WorkPoll poll,
        Presence presence,
        WorkRows rows,
        HostLeftovers leftovers,
        WorkSettings settings,
        ApplicationEventPublisher events,
        Downtimes downtimes) {

    /**
     * How long after a step's end its job directories are swept from the hosts. Most are removed sooner, but not those
     * of a job that was left running.
     */
    private static final Duration SWEEP_AGE = Duration.ofMinutes(1);

    @EventListener(ApplicationReadyEvent.class)
    void begin() {
        workers.acceptWork();
        scheduledTasks.repeat(Chore.HEARTBEAT, Duration.ZERO, settings.heartbeat(), this::beat);
        scheduledTasks.repeat(Chore.NAME_GUARD, settings.heartbeat(), settings.heartbeat(), presence::restoreNameLock);
        scheduledTasks.repeat(Chore.POLL, Duration.ZERO, WorkPoll.PAUSE, poll::run);
        // no minimum age at startup: a live engine may remove the same files, but that does no harm
        scheduledTasks.runOnce(Chore.POLL, () -> leftovers.removeFilesOlderThan(Duration.ZERO));
        scheduledTasks.repeat(Chore.POLL, SWEEP_AGE, SWEEP_AGE, () -> leftovers.removeFilesOlderThan(SWEEP_AGE));
    }

    private void beat() {
        if (presence.beat()) {
            rows.heartbeat();
            downtimes.catchUp();
        } else {
            // the engine that has taken the name also owns all rows under that name
            workers.giveUp();
            String why = "Another engine was started under the name '%s' while this one was disconnected."
                    .formatted(settings.engine());
            events.publishEvent(new NameLost(why));
        }
    }
}
