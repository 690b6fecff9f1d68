package io.quiesce.run.step;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The work of a service task: turns a round of its run into an outcome. A diagram refers to a step by its bean name, as
 * {@code camunda:delegateExpression="${name}"}.
 *
 * <p>Each visit of the task is one <i>work item</i>, and each call of {@link #run} for it is a <i>round</i>. A step
 * that has to wait returns {@link Outcome#again} to get another round.
 *
 * <p>After a crash a step may run again for the same work item, so it must probe before it changes anything. It holds
 * no transaction, and may be interrupted when its run is aborted.
 */
@FunctionalInterface
public interface Step {

    /**
     * Does the work.
     *
     * @throws RuntimeException if the step itself is broken; a host's failure is returned, never thrown
     */
    Outcome run(Run run);

    default String name() {
        return nameOf(getClass());
    }

    /** Returns the bean name, by which diagrams and decisions refer to a step. */
    static String beanOf(Class<?> step) {
        return StringUtils.uncapitalize(step.getSimpleName());
    }

    /** Returns the label in {@link Described}. */
    static String nameOf(Class<?> step) {
        return step.getAnnotation(Described.class).name();
    }

    /**
     * Whether this step itself deals with the jobs that cancelled steps left running on hosts. If false,
     * {@code StepRunner} stops them before it runs the step.
     */
    default boolean handlesOrphanedJobs() {
        return false;
    }

    /** Whether a failure of the step so described reaches a person. Those of the clean-up and the health check do not. */
    static boolean canAsk(@Nullable Described described) {
        return described != null && described.raisesStepFailed() && !described.refusesOnly();
    }
}
