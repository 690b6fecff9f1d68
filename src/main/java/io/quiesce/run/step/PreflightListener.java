package io.quiesce.run.step;

/** Runs when a {@link PreflightStep} has stored a plan, in the same round of its step. It changes no host. */
@FunctionalInterface
public interface PreflightListener {

    void afterPreflight(Run run, PreflightStep preflight);
}
