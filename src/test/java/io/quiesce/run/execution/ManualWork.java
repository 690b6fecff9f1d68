package io.quiesce.run.execution;

import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** Switches off the timers that start postponed steps, so that a test decides when they run. */
public final class ManualWork {

    private final Workers workers;
    private final Map<?, ?> flights;

    public ManualWork(ApplicationContext beans) {
        beans.getBean(ScheduledTasks.class).stop();
        this.workers = beans.getBean(Workers.class);
        this.flights = (Map<?, ?>) ReflectionTestUtils.getField(beans.getBean(ActiveWork.class), "flights");
    }

    /** Whether a thread has a step. It asks no database, so a test may poll it often. */
    public boolean isInFlight() {
        return !flights.isEmpty();
    }

    /** Hands the steps that are due to the engine's threads, and does not wait for them. */
    public void startWhatIsDue() {
        workers.poll();
    }
}
