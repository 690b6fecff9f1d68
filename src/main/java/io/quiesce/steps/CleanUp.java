package io.quiesce.steps;

import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Ends a run's remote processes and removes its job directories and any leftovers that its stack knows about. Reports
 * for each node what remains, or that the node could not be asked. Safe to repeat.
 */
@Component
final class CleanUp {

    private final Transcript transcript;
    private final StillThere stillThere;
    private final DrainSettings settings;
    private final Clock clock;
    private final FanOut everywhere;
    private final List<StackSupport> stacks;
    private final RunValues records;

    CleanUp(
            Transcript transcript,
            StillThere stillThere,
            DrainSettings settings,
            Clock clock,
            @Qualifier("everywhere") FanOut everywhere,
            List<StackSupport> stacks,
            RunValues records) {
        this.transcript = transcript;
        this.stillThere = stillThere;
        this.settings = settings;
        this.clock = clock;
        this.everywhere = everywhere;
        this.stacks = stacks;
        this.records = records;
    }

    /**
     * The result of a clean-up.
     *
     * @param done one sentence for each thing that is clean
     * @param left one sentence for each thing that is not known to be clean
     * @param unknown nodes where an act may still be running: it is not known to have ended or been stopped
     * @param goingOff nodes that were recently asked to shut down and are not off yet
     */
    record Report(List<String> done, List<String> left, List<String> unknown, List<String> goingOff) {}

    Report run(Assignment assignment) {
        List<String> done = new ArrayList<>();
        List<String> left = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        List<String> goingOff = new ArrayList<>();
        processes(assignment, new Report(done, left, unknown, goingOff));
        for (StackSupport stack : stacks) {
            StackSupport.Remains remains = stack.cleanUp(assignment);
            done.addAll(remains.done());
            left.addAll(remains.left());
        }
        return new Report(done, left, unknown, goingOff);
    }

    private void processes(Assignment assignment, Report report) {
        Set<String> off = stacks.stream()
                .flatMap(stack -> stack.stopped(assignment.rootId()).stream())
                .collect(Collectors.toSet());
        off.addAll(records.off(assignment.rootId()));
        List<Target> targets = transcript.targets(assignment.rootId()).stream()
                .filter(target -> !off.contains(target.node()))
                .toList();
        if (targets.isEmpty()) {
            return;
        }
        String prefix = Origin.runPrefix(assignment.rootId());
        Map<String, Instant> asked = transcript.askedToGoOff(assignment.rootId());
        Instant longAgo = Instant.now(clock).minus(settings.downWithin());
        Set<Target> unended = transcript.unended(assignment.rootId());
        Map<Target, CommandResult> stopped =
                everywhere.over(targets, target -> assignment.runner().stop(target, prefix));
        Map<Target, Sighting> silent = silent(stopped, assignment.runner());
        stopped.forEach((target, result) -> {
            Instant askedAt = asked.get(target.node());
            Sighting seen = silent.get(target);
            if (isGone(result)) {
                gone(target, askedAt != null || unended.contains(target), report);
            } else if (seen != null && seen.isProvedOff()) {
                report.done().add(target.node() + ": is off, so nothing runs there");
            } else if (seen != null && seen.isDown() && askedAt != null) {
                report.done().add(target.node() + ": went off, as this run had asked it to");
            } else if (askedAt != null && askedAt.isAfter(longAgo)) {
                report.goingOff().add(target.node());
            } else if (none(result)) {
                report.done().add(target.node() + ": 0 processes left");
            } else {
                report.left().add(target.node() + ": " + said(result));
                // a shutdown request may still take effect later
                if (unended.contains(target) || askedAt != null) {
                    report.unknown().add(target.node());
                }
            }
        });
    }

    private static boolean isGone(CommandResult result) {
        return result instanceof NotStarted notStarted && notStarted.reason() == Reason.NO_SUCH_NODE;
    }

    /** Reports a node that cannot be asked because it has left the inventory. The run still ends. */
    private static void gone(Target target, boolean mayGoOn, Report report) {
        String why = target.node() + ": was not asked, because the inventory does not have it any more";
        if (mayGoOn) {
            report.left().add(why + "; an act of this run may go on there");
            report.unknown().add(target.node());
        } else {
            report.done().add(why + "; no act of this run was going on there");
        }
    }

    /** Probes the nodes that did not answer, since they may be powered off. */
    private Map<Target, Sighting> silent(Map<Target, CommandResult> results, CommandRunner runner) {
        Set<Target> silent = results.entrySet().stream()
                .filter(result -> Sighting.mayBeOff(result.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return silent.isEmpty() ? Map.of() : stillThere.ask(silent, runner);
    }

    private static boolean none(CommandResult result) {
        return result instanceof Exited exited
                && exited.ok()
                && lastLine(exited).equals("0");
    }

    private static String said(CommandResult result) {
        return result instanceof Exited exited && exited.ok()
                ? lastLine(exited) + " processes left"
                : "could not be asked what still runs there: " + Reading.why(result);
    }

    private static String lastLine(Exited exited) {
        List<String> lines = exited.out().lines();
        return lines.isEmpty() ? "" : lines.get(lines.size() - 1).strip();
    }
}
