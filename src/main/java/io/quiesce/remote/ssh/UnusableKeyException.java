package io.quiesce.remote.ssh;

/** Carries a {@link KeyFault}. */
final class UnusableKeyException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient KeyFault fault;

    UnusableKeyException(KeyFault.Cause cause, String subject, String detail) {
        super(subject + " " + detail);
        this.fault = new KeyFault(cause, subject, detail);
    }

    KeyFault fault() {
        return fault;
    }
}
