package io.quiesce.steps.check;

/** A check cannot be sent as it is drawn. Before the approval that is a result, and at a gate it is a failure. */
final class CheckNotSent extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String sentence;

    CheckNotSent(String why) {
        super(why);
        this.sentence = "Nothing was sent. " + why;
    }

    String sentence() {
        return sentence;
    }
}
