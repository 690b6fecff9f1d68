package io.quiesce.record.transcript;

/** Thrown when a step writes after another engine has taken it over. Its results are obsolete. */
public final class SupersededException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SupersededException() {
        super("another engine has taken over this step, so this one writes nothing more");
    }
}
