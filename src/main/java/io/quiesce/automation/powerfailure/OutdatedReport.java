package io.quiesce.automation.powerfailure;

/** A newer report of the power has arrived while an engine was handling a question. The next look starts over. */
final class OutdatedReport extends RuntimeException {

    private static final long serialVersionUID = 1L;

    OutdatedReport(String run) {
        super("run %s has a newer report of its power".formatted(run));
    }
}
