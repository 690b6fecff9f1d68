package io.quiesce.notices;

/** A notice did not arrive, or may not have. The exception's message says why, but never has a webhook's address. */
final class NotDelivered extends Exception {

    private static final long serialVersionUID = 1L;

    /** Takes no cause, because a library's exception may contain the webhook's address. */
    NotDelivered(String why) {
        super(why);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
