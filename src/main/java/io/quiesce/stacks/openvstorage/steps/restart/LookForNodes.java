package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.plan.BootReadiness;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.steps.power.AwaitedNodeRow;
import io.quiesce.steps.power.NodesView;
import io.quiesce.steps.power.PowerWait;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Check node readiness",
        version = 2,
        text = "Checks which of the chosen nodes are ready, so that the next node may follow. Each node must answer."
                + " A master must also run its Arakoon process. A backend node must also have its disks mounted.",
        parts = RestartSelection.class,
        inputs =
                @Described.Input(
                        name = "waitingSince",
                        label = "Waiting since",
                        text = "When the wait began, as set by Switch on nodes.",
                        kind = InputKind.TEXT,
                        required = true,
                        variable = true),
        sets = {
            @Described.Sets(name = "nodesUp", text = "true if no node is pending"),
            @Described.Sets(name = "nextLook", text = "how long to wait until the next poll, as a duration"),
            @Described.Sets(
                    name = "nodes",
                    rows = "rows",
                    text = "the pending nodes, for the form of Switch on by hand")
        },
        doneWhen = "nodesUp",
        needs = "switchOnNodes",
        skipMeans = Absence.SKIPPED_AT_POWER_ON)
@Component
record LookForNodes(PowerWait power, AutostartGuard autostart) implements Step {

    @Override
    public Outcome run(Run run) {
        String group = run.input("group");
        RestartPlan plan = run.approvedPlan(RestartPreflightResult.class).plan();
        List<Target> targets = RestartSelection.select(plan, run);
        Map<Target, AwaitedNodeRow> missing = new TreeMap<>();
        power.notUpYet(run, targets).forEach((target, state) -> missing.put(target, row(target, state, false)));
        Map<Target, Reading<NodeBasics>> readings = probe(
                targets.stream().filter(target -> !missing.containsKey(target)).toList(), group, run);
        readings.forEach((target, reading) -> obstacle(group, target, reading, Set.copyOf(plan.known()))
                .ifPresent(text -> missing.put(target, row(target, "up, but " + text, true))));
        Map<Target, String> unreadable = unreadable(readings, group);
        if (!unreadable.isEmpty()) {
            return Outcome.transientFailure(Failures.onNodes(
                    OpenVStorageFailureReason.OUTPUT_UNREADABLE,
                    name(),
                    unreadable,
                    "The run continues without knowing whether these nodes are ready."));
        }
        Map<Target, List<Copy>> held = autostart.findHeld(run, missing.keySet());
        missing.keySet().removeAll(held.keySet());
        if (missing.isEmpty() && !held.isEmpty()) {
            return Outcome.failed(AutostartGuard.failure(name(), held));
        }
        Waits.show(
                run,
                "nodes",
                missing.values().stream()
                        .map(row -> row.node() + ": " + row.state())
                        .toList());

        Duration waited = Duration.between(Instant.parse(run.input("waitingSince")), run.now());
        String headline = "%d of %d not ready yet".formatted(missing.size(), targets.size());
        NodesView view = new NodesView(
                headline, Durations.text(waited), TimeFormat.text(run.now()), List.copyOf(missing.values()));
        run.transcript().recordList(run.workId(), NodesView.NAME, view.silent());
        return Outcome.done(
                Map.of(
                        "nodesUp",
                        missing.isEmpty(),
                        "nextLook",
                        PowerWait.pauseUntilUp(waited).toString()),
                Map.of("nodes", view));
    }

    /** Probes masters and backend nodes. An extra node needs no probe, because it is ready once it answers. */
    private static Map<Target, Reading<NodeBasics>> probe(List<Target> up, String group, Run run) {
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        return group.equals("extras")
                ? Map.of()
                : run.nodes(up).ifAny().read(target -> examiner.basics(target, List.of()));
    }

    private static Map<Target, String> unreadable(Map<Target, Reading<NodeBasics>> readings, String group) {
        Map<Target, String> reasons = NodeReadings.unreadable(readings);
        if (!group.equals("masters")) {
            NodeReadings.answers(readings)
                    .forEach((target, basics) ->
                            basics.whyDisksAreUnreadable().ifPresent(why -> reasons.put(target, why)));
        }
        return reasons;
    }

    private static AwaitedNodeRow row(Target target, String state, boolean answers) {
        return new AwaitedNodeRow("node " + target.node(), target.node(), state, answers);
    }

    private static Optional<String> obstacle(
            String group, Target target, Reading<NodeBasics> reading, Set<String> oldProblems) {
        if (reading instanceof NotRead<NodeBasics> failed) {
            return Optional.of("it could not be checked: " + failed.why());
        }
        NodeBasics basics = reading.orElseThrow();
        return group.equals("masters")
                ? BootReadiness.obstacleOfMaster(basics)
                : BootReadiness.obstacleOfBackend(target.node(), basics, oldProblems);
    }
}
