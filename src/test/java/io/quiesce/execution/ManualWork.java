package io.quiesce.execution;

import org.springframework.context.ApplicationContext;

/** Switches off the timers that start postponed steps, so that a test decides when they run. */
public final class ManualWork {

    private final Workers workers;

    public ManualWork(ApplicationContext beans) {
        beans.getBean(ScheduledTasks.class).stop();
        this.workers = beans.getBean(Workers.class);
    }

    /** Hands the steps that are due to the engine's threads, and does not wait for them. */
    public void startWhatIsDue() {
        workers.poll();
    }
}
