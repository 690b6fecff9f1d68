package io.quiesce.automation.powerfailure;

/**
 * The outcome of a report about the power, for one cluster.
 *
 * @param run the id of the shutdown run that the outcome is about; empty if there is none
 * @param text a sentence for people
 * @param repeat whether the caller should report again soon: the shutdown is refused or not approved yet, or a host that it left out still answers
 */
public record PowerReportOutcome(String cluster, ReportState state, String run, String text, boolean repeat) {

    /** The names are part of the HTTP API. */
    public enum ReportState {
        /** This report started a shutdown. */
        started,
        /** A shutdown was in progress already. */
        running,
        /** The nodes were probed, and are off. */
        off,
        /** The report starts nothing, and repeating it will not change that. */
        ignored,
        /** The shutdown cannot begin, or it waits for a person. A later report may succeed. */
        refused
    }
}
