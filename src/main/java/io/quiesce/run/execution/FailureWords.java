package io.quiesce.run.execution;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Failure;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The headline and advice that the form <i>Resolve failure</i> shows with a failure. Pure.
 *
 * @param headline follows the name of the cluster
 */
record FailureWords(String headline, String advice) {

    /** The fields that this class adds to the variable {@code failure}. */
    static final Set<String> FIELDS = Set.of("headline", "advice", "whatRetryMeans");

    private static final int MAX_NAMED = 3;

    /** @param label the name of the step in the diagram */
    static ObjectNode addTo(Failure failure, String label) {
        FailureWords words = of(failure, label);
        return ((ObjectNode) Json.treeOf(failure))
                .put("headline", words.headline)
                .put("advice", words.advice)
                .put("whatRetryMeans", retry(failure));
    }

    private static String retry(Failure failure) {
        return switch (Objects.toString(failure.code(), "")) {
            case "step.cannot-spare", "step.on-battery", "step.drain-failed" ->
                "Quiesce checks again. If nothing blocks it, it takes the node down.";
            case "step.node-busy" -> "Quiesce checks again. If that has finished, it runs this step and continues.";
            case "step.check-failed" -> "The check is repeated, and the run continues if it passes.";
            case "step.node-not-up", "step.boot-not-finished" ->
                "Quiesce waits for the node again. It does not reboot it a second time.";
            case "step.node-not-down" -> "Quiesce checks again whether the node has gone down, and waits for that.";
            case "step.units-failed", "step.still-needs-reboot", "step.renamed" ->
                "Quiesce checks the node again. It does not reboot it a second time.";
            case "step.reboot-not-requested" -> "The reboot command is sent again.";
            case "step.other-machine" ->
                "Quiesce checks again which host answers, and continues only if it is the right one.";
            case "step.timed-out" ->
                "The timeout starts over. A command that is still running is not started a second time.";
            case "step.unexpected-reboot" ->
                "You accept the reboot. Quiesce checks the state again, and continues with the plan.";
            case "step.downtime" -> "The approval holds again. Quiesce checks the state, and continues with the plan.";
            case "step.power-is-back" -> "The shutdown continues, and powers the hosts off.";
            case "openvstorage.new-clients" ->
                "You accept the listed clients. Quiesce flushes again and powers off, even if they are still connected.";
            case "openvstorage.second-copy-at-boot" ->
                "Quiesce checks again, and powers the node on if the other copy is off.";
            case "series.child-not-done", "series.child-not-started" ->
                "A new run does the whole job there again, including any drain, and restores everything. It repeats"
                        + " neither a successful patch nor a verified reboot.";
            default -> "Quiesce checks the state, retries what failed, and continues with the plan.";
        };
    }

    private static FailureWords of(Failure failure, String label) {
        List<String> nodes =
                failure.node().isEmpty() ? List.of() : List.of(failure.node().split(", "));
        String who = nodes.isEmpty() ? "a node" : Naming.firstFew(nodes, MAX_NAMED);
        String where = nodes.isEmpty() ? "" : " on " + who;
        String has = who + (nodes.size() > 1 ? " have" : " has");
        String step = "“" + label + "”";
        return switch (Objects.toString(failure.code(), "")) {
            case "step.cannot-spare" ->
                new FailureWords(
                        "the cluster cannot spare " + who + " now",
                        "Fix the problem, then choose Retry. If that has to wait, choose Skip or Abandon.");
            case "step.drain-failed" ->
                new FailureWords(
                        "draining " + who + " failed",
                        "Choose Skip to put " + who
                                + " back into service without a reboot. Or fix the problem, then choose Retry.");
            case "step.on-battery" ->
                new FailureWords(
                        "the power has failed, so " + who + " is not taken down",
                        "Choose Abandon, so that the shutdown can begin. Choose Retry only when the power is back.");
            case "step.downtime" ->
                new FailureWords(
                        "this run was interrupted, and may be out of date",
                        "Choose Retry if this maintenance is still wanted now. Otherwise choose Abandon.");
            case "step.power-is-back" ->
                new FailureWords(
                        "the power is back, and no host is off yet",
                        "Choose Abandon, and then restart what was stopped. Choose Retry to power off all the same.");
            case "step.not-sent" ->
                new FailureWords(
                        "Quiesce cannot reach " + who + " for " + step,
                        "Check power, network and the SSH login, then choose Retry.");
            case "step.no-answer" ->
                new FailureWords(
                        step + " gets no usable answer from " + who,
                        "Fix the problem, then choose Retry. If the connection has failed, check power, network and"
                                + " the SSH login.");
            case "step.read-only-run",
                    "step.plan-not-approved",
                    "step.plan-altered",
                    "step.plan-for-other-cluster",
                    "step.not-in-plan" ->
                new FailureWords(
                        step + " is not covered by an approved plan",
                        "The step was refused. Choose Abandon, and start a new run to get a new plan.");
            case "step.invalid-input", "step.no-node-selected" ->
                new FailureWords(
                        step + " does not match the inventory, or is misconfigured",
                        "A running diagram cannot be changed. Choose Abandon, and pass this message to whoever edits the runbook.");
            case "vxvm.member-again" ->
                new FailureWords(
                        who + " has joined the cluster again",
                        "Choose Abandon, and put the node back into service. To take it out after all, start a new run.");
            case "openvstorage.flush-unfinished" ->
                new FailureWords(
                        "not all volumes are flushed",
                        "No node goes down with unflushed volumes unless two people agree. Do what the message says, or choose Abandon.");
            case "openvstorage.new-clients" ->
                new FailureWords(
                        "clients that the plan did not name may lose their disks",
                        "Stop their workloads, then choose Retry. It goes on even if they are still connected.");
            case "openvstorage.second-copy-at-boot" ->
                new FailureWords(
                        who + " would start a second copy of a virtual machine",
                        "Shut the other copy down, then choose Retry. Or choose Skip to leave " + who + " off.");
            case "step.connection-lost" ->
                new FailureWords(
                        "the connection to " + who + " was lost during " + step,
                        "The command may have taken effect. Choose Retry when SSH works again: Quiesce checks the node first.");
            case "step.timed-out" ->
                new FailureWords(
                        step + " timed out" + where, "Check whether it is slow or hung. Retry restarts the timeout.");
            case "step.check-failed" ->
                new FailureWords(
                        "the check " + step + " failed" + where, "Fix what the check reports, then choose Retry.");
            case "step.node-busy" ->
                new FailureWords(
                        "something on " + who + " must not be interrupted", "Let it finish, then choose Retry.");
            case "step.node-not-up", "step.boot-not-finished" ->
                new FailureWords(
                        has + " not come up",
                        "Check the console and the BMC. Choose Retry when the boot has finished.");
            case "step.node-not-down" ->
                new FailureWords(
                        who + " may still be up",
                        "Check the console and the BMC. If it hangs, complete the shutdown or reboot manually. Then choose Retry.");
            case "step.node-not-switched-on", "step.bmc-login-refused" ->
                new FailureWords(
                        "Quiesce cannot control the power of " + who,
                        "Repair the BMC or press the power button yourself, then choose Retry.");
            case "step.units-failed", "step.still-needs-reboot", "step.renamed" ->
                new FailureWords(
                        has + " rebooted with problems",
                        "Fix the problem, then choose Retry. There is no second reboot.");
            case "step.other-machine", "step.unexpected-reboot" ->
                new FailureWords(
                        who + " has changed since the plan was made",
                        "Find out who has worked on it. Usually choose Abandon, and make a new plan.");
            case "series.child-not-done", "series.child-not-started" ->
                new FailureWords(
                        "the series has stopped at " + who,
                        "Repair " + who + " before you continue. If you cannot do that now, choose Abandon.");
            default ->
                new FailureWords(
                        step + " has failed" + where,
                        "Fix the cause" + where + ", or wait until it has passed. Then choose Retry.");
        };
    }
}
