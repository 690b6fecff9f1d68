package io.quiesce.runbooks.rules;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each harmful edit of a shipped diagram is refused at the deployment, or by the step that would make the change. */
class HarmfulEditsTest {

    private static final String ONLY_TOLD =
            "nothing acts behind it; what a run says at its end is told by the run itself";

    /** Released runbooks have no such step. */
    private static final String LOOKS_AFRESH = "each act looks at the hosts afresh";

    private static final String LESS_IS_DONE = "less is done than was asked for, and the next look says so";

    private static final String STILL_ASKED = "nothing acts behind it; the question waits until a person answers";

    private static final String CAUGHT_BY_CALLER = "nothing acts behind it; the caller catches the same error";

    private static final String ESCALATES_FURTHER = "nothing acts behind it; the caller catches the same escalation";

    private static final String STILL_WAITS = "the step repeats until its group has moved, although nobody is asked";

    private static final String SAME_STEP = "both choices lead back to the step, which reads the recorded decision";

    private static final String OWN_QUESTION = "no guard: only the editor knows what yes and no mean at Ask a person";

    private static final String ASKED_AGAIN = "nothing acts behind it; the next look finds the same and asks again";

    private static final String NOTHING_TO_CONFIRM =
            "SecondPerson: where nobody asked for force there is nothing to confirm";

    private static final String ASKS_INSTEAD = "NodeReturn: a diagram that does not declare its return asks a person";

    private static final String KEEPS_MOUNTS = "GroupRound: no group is stopped while its mounts have users";

    private static final String READS_CONFIRMATION =
            "AutostartGuard, PatchKill: the step reads the recorded confirmation";

    private static final String FLUSHED_LATER =
            "only the early flush on battery is affected; the power-off needs its own";

    private static final String NOT_IN_PLAN = "no guard: the approver sees that the plan has no download or hook";

    private static final String ONLY_TIDIES =
            "nothing acts behind it; it only stops the commands of a run that has been given up";

    /** Only the editor knows the needs of such a stack. The approver sees the remaining steps in the plan. */
    private static final Pattern OF_ANY_STACK = Pattern.compile(
            "a (step|phase) taken out: (ceph|hosts|wait-until|run-command|run-check|shut-down-hosts|switch-on-hosts|reboot-nodes|st(op|art)-applications).*");

    /** The edits that pass the rules, each with the guard that stops it or the reason why it is safe. */
    private static final Map<String, String> STOPPED_BY = Map.ofEntries(
            entry(
                    "a phase taken out: open-vstorage-shutdown, power-off-nodes",
                    "PowerOffDebts.before: no master goes off while an extra is up, and no backend node while a master is"),
            entry("an end that escalates no more: open-vstorage-stop-server, endEvent", ONLY_TOLD),
            entry("an end that escalates no more: ceph-open, endEvent", ONLY_TOLD),
            entry("an end that escalates no more: ceph-return-host, endEvent", ONLY_TOLD),
            entry("a boundary event taken off: ceph-open, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-recover-host, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-release-host, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-return-host, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-stop-clients, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-stop-services, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: ceph-wait-until-whole, boundaryEvent", ESCALATES_FURTHER),
            entry("a condition inverted: ceph-open, not empty unrecorded", LESS_IS_DONE),
            entry("a condition inverted: ceph-open, personDecision == 'yes'", OWN_QUESTION),
            entry("a condition inverted: ceph-return-host, not empty unrecorded", LESS_IS_DONE),
            entry("a condition inverted: ceph-return-host, personDecision == 'yes'", OWN_QUESTION),
            entry("an end that escalates no more: shut-down-hosts, endEvent", ONLY_TOLD),
            entry("an end that escalates no more: reboot-nodes, endEvent", ONLY_TOLD),
            entry("a condition inverted: hosts-reboot-host, rebootIsDue", LESS_IS_DONE),
            entry("a condition inverted: ceph-reboot-host, rebootIsDue", LESS_IS_DONE),
            entry("a condition inverted: open-vstorage-reboot-node, rebootIsDue", LESS_IS_DONE),
            entry(
                    "a second approval whose answer is ignored: hosts-reboot-host, run-check",
                    "nothing acts behind the last health check; before the first, the edit is refused"),
            entry("a condition inverted: hosts-reboot-host, stepsSkipped", ONLY_TOLD),
            entry("a condition inverted: ceph-reboot-host, stepsSkipped", ONLY_TOLD),
            entry("an end that escalates no more: start-applications, endEvent", ONLY_TOLD),
            entry("a choice that leads where another one leads: run-command, failureDecision == 'retry'", SAME_STEP),
            entry("a choice that leads where another one leads: run-command, failureDecision == 'wait'", SAME_STEP),
            entry("a boundary event taken off: wait-until, boundaryEvent", CAUGHT_BY_CALLER),
            entry("a boundary event taken off: run-command, boundaryEvent", CAUGHT_BY_CALLER),
            entry(
                    "an end that escalates no more: open-vstorage-restart, endEvent",
                    "CompareWithBefore refuses a plan that is not approved"),
            entry("a boundary event taken off: close-volumes, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: halt-applications, boundaryEvent", ESCALATES_FURTHER),
            entry("a boundary event taken off: wait-for-groups, boundaryEvent", CAUGHT_BY_CALLER),
            entry("a condition inverted: put-groups-back, groupMoving", LESS_IS_DONE),
            entry("a phase taken out: close-volumes, wait-for-groups", STILL_WAITS),
            entry("a phase taken out: halt-applications, wait-for-groups", STILL_WAITS),
            entry("a phase taken out: put-groups-back, wait-for-groups", STILL_WAITS),
            entry("a boundary event taken off: prepare-leave, boundaryEvent", ESCALATES_FURTHER),
            entry("a condition inverted: watch-recovery, drainOutcome == 'abandon'", ONLY_TOLD),
            entry("a condition inverted: open-vstorage-stop-server, mayBeOff", ONLY_TOLD),
            entry("a step taken out: open-vstorage-health-check, lookAtServices", STILL_ASKED),
            entry("a step taken out: start-rabbitmq, lookAtRabbitMq", STILL_ASKED),
            entry("a condition inverted: open-vstorage-health-check, healthy || repairable", ASKED_AGAIN),
            entry("a condition inverted: start-rabbitmq, rabbitRuns", ASKED_AGAIN),
            entry("a step taken out: start-rabbitmq, forceBootRabbitMq", LESS_IS_DONE),
            entry("a choice that leads where another one leads: start-rabbitmq, otherwise", NOTHING_TO_CONFIRM),
            entry(
                    "a choice that leads where another one leads: open-vstorage-health-check,"
                            + " servicesDecision == 'restart-volumes'",
                    "nothing acts behind it; the run ends with open issues"),
            entry(
                    "a choice that leads where another one leads: power-on-nodes, switchOnDecision == 'wait'",
                    NOTHING_TO_CONFIRM),
            entry("a step taken out: power-on-nodes, forceOffNodes", LESS_IS_DONE),
            entry("a step taken out: stop-virtual-machines, destroyVirtualMachines", LESS_IS_DONE),
            entry(
                    "a step taken out: open-vstorage-restart, cleanUpRun",
                    "each step before tidies up, and the run names a snapshot that an abort leaves behind"),
            entry("a step taken out: open-vstorage-reboot-node, renewOldPlan", LOOKS_AFRESH),
            entry("a phase taken out: open-vstorage-reboot-node, reboot-nodes", LESS_IS_DONE),
            entry("a condition inverted: open-vstorage-reboot-node, stepsSkipped", ONLY_TOLD),
            entry(
                    "an end that escalates no more: open-vstorage-reboot-node, endEvent",
                    "nothing acts behind it; only WaitUntilAsBefore opens the way to the good end"),
            entry("a condition inverted: open-vstorage-reboot-node, asBefore", ONLY_TOLD),
            entry("a step taken out: open-vstorage-restart, renewOldPlan", LOOKS_AFRESH),
            entry("a step taken out: open-vstorage-shutdown, renewOldPlan", LOOKS_AFRESH),
            entry("a step taken out: open-vstorage-stop-server, renewOldPlan", LOOKS_AFRESH),
            entry("a boundary event taken off: hosts-rolling-reboot, boundaryEvent", ONLY_TOLD),
            entry("a boundary event taken off: ceph-rolling-reboot, boundaryEvent", ONLY_TOLD),
            entry("a boundary event taken off: open-vstorage-rolling-reboot, boundaryEvent", ONLY_TOLD),
            entry("an end that escalates no more: roll-nodes, endEvent", ONLY_TOLD),
            entry("a choice that leads where another one leads: roll-nodes, planDecision == 'approve'", LESS_IS_DONE),
            entry("a condition inverted: roll-nodes, seriesPaused", LESS_IS_DONE),
            entry(
                    "a condition inverted: roll-nodes, resumeDecision == 'resume'",
                    "no guard: the series goes on, but only with what was approved"),
            entry(
                    "the approval moved behind the act: roll-nodes, approve-plan",
                    "RunSeries refuses a plan that is not approved"),
            entry("a step taken out: roll-nodes, renewOldPlan", LOOKS_AFRESH),
            entry("a boundary event taken off: site-restart, boundaryEvent", ONLY_TOLD),
            entry("a boundary event taken off: site-shutdown, boundaryEvent", ONLY_TOLD),
            entry("an end that escalates no more: run-tiers, endEvent", ONLY_TOLD),
            entry("a choice that leads where another one leads: run-tiers, planDecision == 'approve'", LESS_IS_DONE),
            entry(
                    "the approval moved behind the act: run-tiers, approve-plan",
                    "RunSeries refuses a plan that is not approved"),
            entry("a step taken out: run-tiers, renewOldPlan", LOOKS_AFRESH),
            entry("a step taken out: vxvm-clean-leave, renewOldPlan", LOOKS_AFRESH),
            entry("a boundary event taken off: vxvm-rolling-reboot, boundaryEvent", ONLY_TOLD),
            entry("a phase taken out: vxvm-reboot-node, close-gab-ports", "RebootVeto: no reboot with open ports"),
            entry("a step taken out: close-gab-ports, closeGabPorts", "RebootVeto: no reboot with open ports"),
            entry("a phase taken out: vxvm-reboot-node, reboot-nodes", LESS_IS_DONE),
            entry(
                    "a phase taken out: vxvm-reboot-node, watch-recovery",
                    "LeaveFindings: a resynchronisation blocks the plan of the next node"),
            entry("a condition inverted: vxvm-reboot-node, stepsSkipped", ONLY_TOLD),
            entry("a step taken out: vxvm-reboot-node, renewOldPlan", LOOKS_AFRESH),
            entry("a boundary event taken off: ceph-reboot-host, boundaryEvent", ASKS_INSTEAD),
            entry("a boundary event taken off: hosts-reboot-host, boundaryEvent", ASKS_INSTEAD),
            entry("a condition inverted: ceph-reboot-host, nodesReturned", ONLY_TOLD),
            entry("a condition inverted: hosts-reboot-host, nodesReturned", ONLY_TOLD),
            entry("a condition inverted: ceph-start-host, stepsSkipped", ONLY_TOLD),
            entry("a condition inverted: vxvm-rejoin, afterHookOutcome == 'done'", ONLY_TOLD),
            entry("a condition inverted: close-volumes, mountsBusy", KEEPS_MOUNTS),
            entry("a condition inverted: halt-applications, mountsBusy", KEEPS_MOUNTS),
            entry("a condition inverted: put-groups-back, mountsBusy", KEEPS_MOUNTS),
            entry("a phase taken out: close-volumes, drain-mounts", KEEPS_MOUNTS),
            entry("a phase taken out: halt-applications, drain-mounts", KEEPS_MOUNTS),
            entry("a phase taken out: put-groups-back, drain-mounts", KEEPS_MOUNTS),
            entry("a condition inverted: power-on-nodes, forceDecision == 'confirm'", READS_CONFIRMATION),
            entry("a condition inverted: reboot-nodes, forceDecision == 'confirm'", READS_CONFIRMATION),
            entry("a condition inverted: stop-virtual-machines, slowOnBattery", FLUSHED_LATER),
            entry("a step taken out: stop-virtual-machines, flushEarly", FLUSHED_LATER),
            entry("a phase taken out: open-vstorage-reboot-node, download-patches", NOT_IN_PLAN),
            entry("a phase taken out: open-vstorage-reboot-node, run-command", NOT_IN_PLAN),
            entry("a phase taken out: vxvm-reboot-node, download-patches", NOT_IN_PLAN),
            entry("a phase taken out: vxvm-reboot-node, run-command", NOT_IN_PLAN),
            entry("a step taken out: vxvm-clean-leave, cleanUpRun", ONLY_TIDIES),
            entry("a step taken out: vxvm-reboot-node, cleanUpRun", ONLY_TIDIES),
            entry("a step taken out: vxvm-rejoin, renewOldPlan", LOOKS_AFRESH));

    @Test
    void areRefusedOrStoppedByAnAct() {
        List<Edit> edits = Edit.chosen(HarmfulEdits.all()).toList();

        Set<String> passed = edits.parallelStream()
                .filter(edit -> edit.broken().isEmpty())
                .map(Edit::toString)
                .collect(Collectors.toCollection(TreeSet::new));

        passed.removeIf(edit -> OF_ANY_STACK.matcher(edit).matches());
        assertThat(edits).hasSizeGreaterThanOrEqualTo(80);
        passed.removeAll(STOPPED_BY.keySet());
        assertThat(passed).as("edits that pass the rules without a known guard").isEmpty();
    }
}
