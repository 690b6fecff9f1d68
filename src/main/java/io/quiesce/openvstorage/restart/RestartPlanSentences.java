package io.quiesce.openvstorage.restart;

import io.quiesce.plan.TimeFormat;
import java.time.Instant;

/** The texts of {@link RestartFindings}. */
final class RestartPlanSentences {

    static final String NO_MASTER =
            "The plan has no master: neither the record nor the inventory names one that was up.";
    static final String NO_RECORD = "There is no record of a shutdown. Roles and order are taken from the inventory,"
            + " no virtual machine is started, and there is nothing to compare with."
            + " If the masters went down in another order, RabbitMQ may need help.";
    static final String UNFLUSHED = "The shutdown did not flush what was written here last. It is only on the server"
            + " that ran the disk. Until that server is back, start the virtual machine nowhere else.";
    static final String LEFT_ALONE = "The node was not up before the shutdown: it is left as it is.";
    static final String DOWN_WITHOUT_A_RUN =
            "No run has taken this node down, and it is switched on. Make sure that nobody works on it.";
    static final String MASTERS_STAYED_ON = "The last shutdown did not see these masters go off, so they start first.";
    static final String NODE_REMOVED =
            "The node was up before the shutdown, and the inventory does not have it any more.";
    static final String NO_POWER_CONTROL =
            "The node has no power control that switches it on: you are asked to press its button.";

    private RestartPlanSentences() {}

    static String brokenOff(Instant at) {
        return "The shutdown of " + TimeFormat.text(at) + " was broken off."
                + " The virtual machines that ran then are started, also those that people have stopped since.";
    }

    static String restoredBefore(String run) {
        return "The state that this plan uses was restored before, by " + run
                + ". Virtual machines that were stopped on purpose since then are started again.";
    }

    static String machineLostItsNode(String machine) {
        return "The virtual machine " + machine
                + " ran on this node, which the inventory does not have any more: it is not started.";
    }

    static String upAlready(String state) {
        return "The node is " + state + " already. It is left alone.";
    }

    static String presenceUnknown(String state) {
        return "The node is " + state + ". It is switched on if that can be done, and waited for; then you are asked.";
    }
}
