package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.RENAMED;
import static io.quiesce.steps.support.StepFailureReason.STILL_NEEDS_REBOOT;
import static io.quiesce.steps.support.StepFailureReason.UNITS_FAILED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.yaml.StackFile;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.lock.NodeReboots.Baseline;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.machines.MachineFindings;
import io.quiesce.steps.support.RebootOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Checks rebooted nodes for a changed host name, newly failed units and the need for another reboot. A person must
 * accept these before the run returns the node to service.
 */
@Component
record AfterBoot(NodeReboots reboots, NodeMachines machines, DeployedDiagram diagrams) {

    private static final String ACCEPTING = "The nodes are accepted as they are now, and return to service.";
    private static final String UNCHECKED =
            "The run continues without knowing whether these nodes have booted correctly.";
    private static final int MAX_NAMED = 20;

    /**
     * Returns empty if all is well on those of the nodes that have rebooted, or has been accepted.
     *
     * @param justRead the boots that the step has read in this round
     */
    Optional<Outcome> check(Run run, String step, List<Target> chosen, Map<Target, Boot> justRead) {
        List<Target> rebooted = chosen.stream()
                .filter(target ->
                        reboots.current(run.id(), target.node(), run.workId()).state() == NodeReboot.State.REBOOTED)
                .toList();
        if (rebooted.isEmpty()) {
            return Optional.empty();
        }
        NodeProblems unread = new NodeProblems();
        UnexpectedChanges unexpectedChanges = new UnexpectedChanges(run);
        run.nodes(rebooted)
                .ask(target -> Optional.ofNullable(justRead.get(target))
                        .<Reading<Boot>>map(Reading.Read::new)
                        .orElseGet(() -> Boot.read(target, run.runner())))
                .forEach((target, reading) -> {
                    if (reading instanceof Reading.NotRead<Boot> silent) {
                        unread.add(target, NO_ANSWER, "it has rebooted, but does not answer now: " + silent.why());
                    } else {
                        checkName(run, target, reading.orElseThrow(), unexpectedChanges);
                        checkUnits(run, target, reading.orElseThrow(), unexpectedChanges);
                    }
                });
        RebootNeeded.probe(run, rebooted).forEach((target, need) -> checkNeed(run, target, need, unexpectedChanges));
        return unread.outcome(step, UNCHECKED, failure -> failure).or(() -> unexpectedChanges.outcome(step, ACCEPTING));
    }

    private void checkName(Run run, Target target, Boot boot, UnexpectedChanges unexpectedChanges) {
        NodeMachine approved = machines.findApproved(run.id()).get(target.node());
        NodeMachine found = new NodeMachine(target.node(), boot.machineId(), boot.name());
        if (approved == null || !approved.id().equals(found.id()) || MachineFindings.isSame(found, approved)) {
            return;
        }
        String text = ("its host name has changed from %s to %s, as DHCP or cloud-init may cause. Its machine id and"
                        + " host key are the same")
                .formatted(approved.name(), found.name());
        if (!unexpectedChanges.add(target, RENAMED, List.of("the name " + found.name()), open -> text)) {
            machines.rename(run.id(), found);
        }
    }

    /** Leaves out the stack's own units. One may time out at boot, and the runbook then starts it and waits for it. */
    private void checkUnits(Run run, Target target, Boot boot, UnexpectedChanges unexpectedChanges) {
        StackFile stack = diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .file(run.cluster().stack().id());
        reboots.findBaseline(run.id(), target.node(), Baseline.FAILED_UNITS)
                .ifPresent(before -> unexpectedChanges.add(
                        target,
                        UNITS_FAILED,
                        boot.failedUnits().stream()
                                .filter(unit -> !before.contains(unit) && !stack.startsUnit(unit))
                                .toList(),
                        units -> "it has rebooted, and these units have newly failed: "
                                + Naming.firstFew(units, MAX_NAMED)));
    }

    /** Reports a node that still needs a reboot. An unknown answer counts only in a run with {@code onlyIfNeeded}. */
    private static void checkNeed(
            Run run, Target target, Reading<RebootNeed> need, UnexpectedChanges unexpectedChanges) {
        if (need instanceof Reading.NotRead<RebootNeed> unknown) {
            if (RebootOption.ONLY_IF_NEEDED.isOn(run.lock().settings())) {
                unexpectedChanges.add(
                        target,
                        STILL_NEEDS_REBOOT,
                        List.of("may still need a reboot"),
                        open -> "it has rebooted, but the check for another reboot failed: " + unknown.why());
            }
        } else if (need.orElseThrow().isNeeded()) {
            String output = need.orElseThrow().output();
            unexpectedChanges.add(
                    target,
                    STILL_NEEDS_REBOOT,
                    List.of("still needs a reboot"),
                    open ->
                            "it has rebooted, but says that it still needs a reboot%s. It may have booted its old kernel"
                                    .formatted(output.isEmpty() ? "" : " (" + output + ")"));
        }
    }
}
