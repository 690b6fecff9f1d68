package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.remote.hosts.Reboot;
import io.quiesce.remote.hosts.RebootCommands;
import io.quiesce.run.gate.MachineCheck;
import io.quiesce.run.lock.MachineLocks;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.openchanges.SentShutdowns;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * Proves before each change that the node is the approved machine, that no other run holds that machine, and that it
 * has not rebooted unexpectedly. Before the first change of a step, all nodes of the run are checked for reboots.
 * Reboots are checked only once a plan is approved, and only in steps whose failure reaches a person.
 */
@Component
final class SameMachines implements MachineCheck {

    private final NodeMachines machines;
    private final MachineLocks locks;
    private final RebootDetector rebootDetector;
    private final Plans plans;
    private final Transcript transcript;
    private final SentShutdowns shutdowns;
    private final ChangeEntries entries;

    SameMachines(
            NodeMachines machines,
            MachineLocks locks,
            RebootDetector rebootDetector,
            Plans plans,
            Transcript transcript,
            SentShutdowns shutdowns,
            ChangeEntries entries) {
        this.machines = machines;
        this.locks = locks;
        this.rebootDetector = rebootDetector;
        this.plans = plans;
        this.transcript = transcript;
        this.shutdowns = shutdowns;
        this.entries = entries;
    }

    @Override
    public CommandRunner guarded(StepContext context, Step step) {
        return context.runner().sendingThrough(new Guarded(context, canAsk(step))::run);
    }

    /**
     * Whether a failure of this step reaches a person. Those of the clean-up and the health check do not, so a reboot
     * is reported by the next step instead.
     */
    private static boolean canAsk(Step step) {
        Described described = step.getClass().getAnnotation(Described.class);
        return described != null && described.raisesStepFailed() && !described.refusesOnly();
    }

    /** The runner of one round of a step, shared by the threads of its nodes. */
    private final class Guarded {

        private final StepContext context;
        private final String runId;
        private final CommandRunner runner;
        private final boolean canAsk;

        private boolean begun;
        private boolean checksBoots;
        private boolean hasSent;
        private List<SeenMachine> rebooted = List.of();

        Guarded(StepContext context, boolean canAsk) {
            this.context = context;
            this.runId = context.runId();
            this.runner = context.runner();
            this.canAsk = canAsk;
        }

        CommandResult run(Target target, Command command) {
            if (!command.kind().isChange()) {
                return runner.run(target, command);
            }
            // the answer to a reboot request is settled against the boot that got it
            if (!RebootCommands.takesNodeDown(command) && entries.isLaunched(context.jobId(target, command))) {
                return poll(target, command);
            }
            return afterProof(target, command, seen -> send(target, command, seen.bootId()));
        }

        /**
         * A poll starts nothing, so it needs no proof. But another machine, or the same one after a reboot, would say
         * that the job is gone.
         */
        private CommandResult poll(Target target, Command command) {
            CommandResult result = runner.run(target, command);
            if (result instanceof CommandResult.ConnectionLost lost && lost.hasEnded()) {
                return afterProof(target, command, seen -> result);
            }
            return result;
        }

        private CommandResult afterProof(Target target, Command command, Function<SeenMachine, CommandResult> then) {
            begin(target.cluster());
            Reading<SeenMachine> reading = MachineProbe.read(target, runner);
            if (reading instanceof Reading.NotRead<SeenMachine> silent) {
                return silent.result() instanceof NotStarted
                        ? silent.result()
                        : new NotStarted(Reason.BROKEN, silent.why());
            }
            SeenMachine seen = reading.orElseThrow();
            return otherMachine(seen.machine())
                    .or(() -> heldByAnotherRun(seen))
                    .or(() -> unexpectedReboot(target, seen, command.kind() == Command.Kind.LAST_ACT))
                    .<CommandResult>map(why -> new NotStarted(Reason.WRONG_MACHINE, why))
                    .orElseGet(() -> then.apply(seen));
        }

        private synchronized void begin(String cluster) {
            if (!begun) {
                checksBoots = canAsk && !plans.findApprovers(List.of(runId)).isEmpty();
                if (checksBoots && isFirstChangeOfStep()) {
                    rebooted = rebootDetector.unexpected(runId, cluster, runner, false);
                }
                begun = true;
            }
            askAboutReboots();
        }

        private boolean isFirstChangeOfStep() {
            return transcript
                    .lastRequest(runId, context.step(), context.since())
                    .isEmpty();
        }

        private Optional<String> otherMachine(NodeMachine found) {
            return Optional.ofNullable(machines.findApproved(runId).get(found.node()))
                    .filter(meant -> !MachineFindings.isSame(found, meant))
                    .map(meant -> "another machine answers at this address: %s, expected %s"
                            .formatted(MachineFindings.description(found), MachineFindings.description(meant)));
        }

        private Optional<String> heldByAnotherRun(SeenMachine seen) {
            return Optional.ofNullable(locks.take(runId, List.of(seen)).get(seen.node()))
                    .map(holder ->
                            IdentityCode.LOCKED_BY_OTHER_RUN.text(MachineFindings.description(seen.machine()), holder))
                    .map(sentences -> sentences.replaceFirst("\\.$", ""));
        }

        /**
         * Returns why the change is refused if the node has rebooted unexpectedly. Normally it throws instead, so that
         * a person is asked at once. But the step must first finish the changes that may be running on other nodes; the
         * question then comes with its next attempt.
         *
         * @param shutsDown whether the change is a shutdown. A node that came back after one is not shut down again
         *     unasked, since its applications may have started
         */
        private synchronized Optional<String> unexpectedReboot(Target target, SeenMachine seen, boolean shutsDown) {
            askAboutReboots();
            if (!checksBoots || !rebootDetector.isUnexpected(runId, seen, shutsDown)) {
                hasSent = true;
                return Optional.empty();
            }
            if (!hasSent) {
                List<SeenMachine> all = rebootDetector.unexpected(runId, target.cluster(), runner, shutsDown);
                List<String> nodes = all.stream().map(SeenMachine::node).toList();
                if (shutsDown
                        || transcript.findNodesWithOpenJobs(runId).stream()
                                .allMatch(busy -> nodes.contains(busy.node()))) {
                    rebooted = all;
                }
                askAboutReboots();
            }
            return Optional.of("it has rebooted since the plan was made, and this run did not ask for it");
        }

        private void askAboutReboots() {
            if (!rebooted.isEmpty()) {
                throw new StepRefusedException(RebootDetector.failure(rebooted));
            }
        }

        private CommandResult send(Target target, Command command, String bootId) {
            boolean isNewRequest =
                    RebootCommands.takesNodeDown(command) && rebootDetector.request(runId, target.node());
            CommandResult result = command.kind() == Command.Kind.LAST_ACT || Reboot.isRequest(command)
                    ? shutdowns.send(context, target, command, bootId)
                    : runner.run(target, command);
            if (isNewRequest && RebootCommands.hadNoEffect(result)) {
                rebootDetector.withdrawRequest(runId, target.node());
            }
            return result;
        }
    }
}
