package io.quiesce.steps.drawn;

/**
 * A check cannot be sent with the inputs in its diagram. Before the approval this becomes an unknown result; at a gate
 * it fails the step.
 */
final class CheckNotSentException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String sentence;

    CheckNotSentException(String why) {
        super(why);
        this.sentence = "Nothing was sent. " + why;
    }

    String sentence() {
        return sentence;
    }
}
