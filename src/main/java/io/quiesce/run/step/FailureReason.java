package io.quiesce.run.step;

import java.util.Locale;

/**
 * Why a step failed, whatever the wording of its {@link Failure}. The shared steps have one enum of reasons, and each
 * stack has its own.
 *
 * <p>Codes are stored with runs, and diagrams and programs may read them. So a constant keeps its name.
 */
public interface FailureReason {

    /** Returns the name of the enum constant. */
    String name();

    /** Returns the start of the codes of this enum, such as {@code step}. */
    String prefix();

    /** Returns the stable code, such as {@code step.plan-not-approved}. */
    default String code() {
        return prefix() + "." + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
