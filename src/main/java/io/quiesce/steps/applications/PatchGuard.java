package io.quiesce.steps.applications;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.remote.hosts.RebootCommands;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.remote.hosts.RunningJob.JobState;
import io.quiesce.remote.power.Power;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.gate.MachineCheck;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Keeps each patch as an open change from before it is sent until its end is seen. Meanwhile its node gets no other
 * change, from whichever run or diagram. Any other change that this or an earlier run has left running keeps its node
 * from being rebooted, restarted or shut down. Thread-safe.
 */
@Component
record PatchGuard(HeldJobs held) implements MachineCheck {

    /** The short ids of reboot and power-off requests. A running one alters no data, so it does not block another. */
    private static final List<String> GOING_DOWN = List.of("reboot", "power-off");

    @Override
    public CommandRunner guarded(Run run, Step step) {
        return run.runner().sendingThrough(new Guarded(run)::run);
    }

    private final class Guarded {

        private final Run run;

        Guarded(Run run) {
            this.run = run;
        }

        CommandResult run(Target target, Command command) {
            if (!command.kind().isChange() && !Power.isChange(command)) {
                return run.runner().run(target, command);
            }
            String id = run.jobId(target, command);
            List<OpenChange> open = run.openChanges().entriesOn(target).stream()
                    .map(OpenChanges.Entry::change)
                    .toList();
            List<String> patches = open.stream()
                    .filter(change -> change.is(OpenChange.PATCH))
                    .map(OpenChange::name)
                    .toList();
            if (patches.contains(id)) {
                return follow(target, command, id);
            }
            for (String patch : patches) {
                Optional<CommandResult> refusal = refusal(target, command, patch);
                if (refusal.isPresent()) {
                    return refusal.get();
                }
            }
            if (takesDown(command) || ChangeProperties.stopsServices(run)) {
                Optional<CommandResult> busy = earlierCommand(target, open, id);
                if (busy.isPresent()) {
                    return busy.get();
                }
            }
            if (takesDown(command)) {
                PatchResults.closeAccepted(run, target.node());
            }
            return id.endsWith("." + Patch.ID)
                    ? begin(target, command, id)
                    : run.runner().run(target, command);
        }

        private static boolean takesDown(Command command) {
            return command.kind().isChange()
                    && (GOING_DOWN.stream().anyMatch(id -> ("." + command.id()).endsWith("." + id))
                            || RebootCommands.takesNodeDown(command));
        }

        private Optional<CommandResult> earlierCommand(Target target, List<OpenChange> open, String ownId) {
            Map<String, String> phrases = new TreeMap<>();
            open.stream()
                    .filter(change -> change.is(OpenChange.COMMAND))
                    .forEach(change -> phrases.put(change.name(), change.phrase()));
            held.findUnfinished(run.id()).stream()
                    .filter(own -> own.node().equals(target.node()) && !RebootCommands.takesNodeDown(own.line()))
                    .forEach(own -> phrases.put(own.id(), "an earlier command of this run is still running"));
            phrases.keySet()
                    .removeIf(id -> id.equals(ownId) || GOING_DOWN.stream().anyMatch(end -> id.endsWith("." + end)));
            for (var command : phrases.entrySet()) {
                if (!RunningJob.isRunning(target, command.getKey(), run.runner())
                        .equals(new Reading.Read<>(false))) {
                    return Optional.of(
                            new NotStarted(Reason.BUSY, command.getValue() + ". Let it finish or end it, and retry"));
                }
                run.openChanges().close(target.node(), OpenChange.COMMAND, command.getKey());
            }
            return Optional.empty();
        }

        private Optional<CommandResult> refusal(Target target, Command command, String patch) {
            Reading<JobState> job = RunningJob.state(target, patch, run.runner());
            if (job instanceof Reading.NotRead<JobState> unknown) {
                // allow BMC requests: nothing else can revive a silent node, and a forced power-off needs two people
                return command.kind() == Command.Kind.POWER
                        ? Optional.empty()
                        : Optional.of(
                                unknown.result() instanceof NotStarted
                                        ? unknown.result()
                                        : new NotStarted(Reason.BUSY, "a patch may still run there, " + unknown.why()));
            }
            if (job.orElseThrow().runs()) {
                return Optional.of(new NotStarted(
                        Reason.BUSY,
                        "a patch is still running there, so nothing else is started. Retry when it has finished"));
            }
            PatchResults.ended(run, target.node(), patch, job.orElseThrow().exitCode());
            return Optional.empty();
        }

        private CommandResult begin(Target target, Command command, String id) {
            run.openChanges().open(OpenChange.of(target.node(), OpenChange.PATCH, id, "a patch is still running"));
            CommandResult result = follow(target, command, id);
            if (result instanceof NotStarted) {
                run.openChanges().close(target.node(), OpenChange.PATCH, id);
            }
            return result;
        }

        private CommandResult follow(Target target, Command command, String id) {
            CommandResult result = run.runner().run(target, command);
            if (result instanceof CommandResult.Exited exited) {
                PatchResults.ended(run, target.node(), id, OptionalInt.of(exited.code()));
            } else if (HeldJobs.hasEnded(result)) {
                // without an exit code, the package manager may have outlived the shell that started it
                RunningJob.state(target, id, run.runner())
                        .asOptional()
                        .filter(job -> !job.runs())
                        .ifPresent(job -> PatchResults.ended(run, target.node(), id, job.exitCode()));
            }
            return result;
        }
    }
}
