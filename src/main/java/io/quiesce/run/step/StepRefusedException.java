package io.quiesce.run.step;

/** A step may not do what it was asked for; thrown before anything is sent, and reported as a failure of the step. */
public final class StepRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Failure failure;

    public StepRefusedException(Failure failure) {
        super(failure.text());
        this.failure = failure;
    }

    public Failure failure() {
        return failure;
    }
}
