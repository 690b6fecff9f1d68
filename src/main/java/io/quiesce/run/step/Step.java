package io.quiesce.run.step;

import org.springframework.util.StringUtils;

/**
 * The work of a service task: turns a context into an outcome. A diagram refers to a step by its bean name, as
 * {@code camunda:delegateExpression="${name}"}.
 *
 * <p>After a crash a step may run again for the same piece of work, so it must probe before it acts. It holds no
 * transaction, and may be interrupted when its run is aborted.
 */
@FunctionalInterface
public interface Step {

    /**
     * Does the work.
     *
     * @throws RuntimeException if the step itself is broken; a host's failure is returned, never thrown
     */
    Outcome run(StepContext context);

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
     * Whether this step itself stops the acts that cancelled steps left running on hosts. If false, {@code StepRunner}
     * stops them before it runs the step.
     */
    default boolean endsOvertaken() {
        return false;
    }
}
