package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.SeenNodes;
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
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.applications.SentShutdowns;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Proves before each change that the node is the approved machine, that no other run holds that machine, and that it
 * has not rebooted unexpectedly. The node compares itself with that machine as a part of the launch. A probe
 * comes first only if there is a doubt, and before a command that takes the node down or carries a secret.
 *
 * <p>Before the first change of a step, the other nodes of the run are checked for reboots. Reboots are checked only
 * once a plan is approved, and only in steps whose failure reaches a person.
 */
@Component
record SameMachines(
        NodeMachines machines,
        MachineLocks locks,
        RebootDetector rebootDetector,
        Plans plans,
        Transcript transcript,
        ChangeEntries entries,
        SeenNodes seenNodes)
        implements MachineCheck {

    @Override
    public CommandRunner guarded(Run run, Step step) {
        return run.runner().sendingThrough(new Guarded(run, step.getClass().getAnnotation(Described.class))::run);
    }

    /** The runner of one round of a step, shared by the threads of its nodes. */
    private final class Guarded {

        private final Run run;
        private final String runId;
        private final CommandRunner runner;
        private final boolean canAsk;
        private final boolean polls;

        private boolean begun;
        private boolean checksBoots;
        private boolean isFirstChange;
        /** The changes that were sent, or are on their way. */
        private int sent;
        /** The nodes whose boots must be checked before a change on another node. */
        private final Set<Target> unchecked = new TreeSet<>();

        private List<SeenMachine> rebooted = List.of();

        Guarded(Run run, @Nullable Described described) {
            this.run = run;
            this.runId = run.id();
            this.runner = run.runner();
            this.canAsk = Step.canAsk(described);
            this.polls = described != null && described.polls();
        }

        CommandResult run(Target target, Command command) {
            if (!command.kind().isChange()) {
                return command.secretNames().isEmpty() ? runner.run(target, command) : readWithSecrets(target, command);
            }
            // a request to go down is recorded with the boot that gets it, and its answer is settled against that boot
            boolean takesNodeDown = RebootCommands.takesNodeDown(command);
            if (!takesNodeDown && entries.isLaunched(run.jobId(target, command))) {
                return poll(target, command);
            }
            begin(target);
            return expectedAt(target)
                    .filter(any -> !takesNodeDown && command.secretNames().isEmpty())
                    .flatMap(expected -> launch(target, command, expected))
                    .orElseGet(() -> afterProbe(target, command, seen -> send(target, command, seen)));
        }

        /** Before the approval there is no machine to compare with, and the host key is the only proof. */
        private CommandResult readWithSecrets(Target target, Command command) {
            return machines.findApproved(runId).containsKey(target.node())
                    ? afterProof(target, seen -> runner.run(target, command))
                    : runner.run(target, command);
        }

        /** Empty for a silent node too, so that the record gets no change that has no chance to start. */
        private Optional<SeenMachine> expectedAt(Target target) {
            return Optional.ofNullable(machines.findApproved(runId).get(target.node()))
                    .filter(any -> seenNodes.isAnswering(target))
                    .flatMap(machine -> rebootDetector
                            .expectedBoot(runId, target.node())
                            .map(boot -> new SeenMachine(machine, boot)));
        }

        /** Returns empty if the change has not started, and a probe must find out why. */
        private Optional<CommandResult> launch(Target target, Command command, SeenMachine expected) {
            if (heldByAnotherRun(expected).isPresent()) {
                return Optional.empty();
            }
            countLaunch();
            CommandResult result = runner.run(target, onlyOn(expected, command));
            settleLaunch(target, result);
            return result instanceof NotStarted unsent
                            && (unsent.reason() == Reason.WRONG_MACHINE || unsent.reason() == Reason.BROKEN)
                    ? Optional.empty()
                    : Optional.of(result);
        }

        private synchronized void countLaunch() {
            askAboutReboots();
            sent++;
        }

        private synchronized void settleLaunch(Target target, CommandResult result) {
            if (result instanceof NotStarted) {
                sent--;
            } else if (result instanceof CommandResult.Exited) {
                unchecked.remove(target);
            }
        }

        private synchronized Command onlyOn(SeenMachine seen, Command command) {
            NodeMachine machine = seen.machine();
            return command.onlyOn(new ExpectedMachine(machine.id(), machine.name(), checksBoots ? seen.bootId() : ""));
        }

        /**
         * A poll starts nothing, so it needs no proof. But another machine, or the same one after a reboot, would say
         * that the job is gone.
         */
        private CommandResult poll(Target target, Command command) {
            CommandResult result = runner.run(target, command);
            if (result instanceof CommandResult.ConnectionLost lost && lost.hasEnded()) {
                begin(target);
                return afterProbe(target, command, seen -> result);
            }
            return result;
        }

        private CommandResult afterProbe(Target target, Command command, Function<SeenMachine, CommandResult> then) {
            return afterProof(
                    target,
                    seen -> heldByAnotherRun(seen)
                            .or(() -> unexpectedReboot(target, seen, command.kind() == Command.Kind.LAST_ACT))
                            .<CommandResult>map(why -> new NotStarted(Reason.WRONG_MACHINE, why))
                            .orElseGet(() -> then.apply(seen)));
        }

        private CommandResult afterProof(Target target, Function<SeenMachine, CommandResult> then) {
            Reading<SeenMachine> reading = MachineProbe.read(target, runner);
            if (reading instanceof Reading.NotRead<SeenMachine> silent) {
                return silent.result() instanceof NotStarted
                        ? silent.result()
                        : new NotStarted(Reason.BROKEN, silent.why());
            }
            SeenMachine seen = reading.orElseThrow();
            return otherMachine(seen.machine())
                    .<CommandResult>map(why -> new NotStarted(Reason.WRONG_MACHINE, why))
                    .orElseGet(() -> then.apply(seen));
        }

        private synchronized void begin(Target target) {
            if (!begun) {
                checksBoots = canAsk && !plans.findApprovers(List.of(runId)).isEmpty();
                isFirstChange = transcript
                        .forRun(runId)
                        .lastRequest(run.step(), run.since())
                        .isEmpty();
                if (checksBoots && (isFirstChange || polls)) {
                    unchecked.addAll(Target.listOf(target.cluster(), rebootDetector.watchedNodes(runId)));
                }
                if (polls) {
                    // the next attempt probes a node that has refused its poll; a silent one would only delay it
                    Set<String> proved = transcript.forRun(runId).findLastChanged(run.step());
                    unchecked.removeIf(
                            other -> proved.contains(other.node()) || !(isFirstChange || seenNodes.isAnswering(other)));
                }
                begun = true;
            }
            askAboutReboots();
            List<SeenMachine> found = checkBoots(other -> !other.equals(target));
            if (!found.isEmpty()) {
                // one question names all nodes that have rebooted
                rebooted = Stream.concat(found.stream(), checkBoots(target::equals).stream())
                        .sorted(Comparator.comparing(SeenMachine::node))
                        .toList();
                askAboutReboots();
            }
        }

        private List<SeenMachine> checkBoots(Predicate<Target> wanted) {
            List<Target> due = unchecked.stream().filter(wanted).toList();
            due.forEach(unchecked::remove);
            return rebootDetector.unexpected(runId, due, runner, false);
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
                unchecked.remove(target);
                sent++;
                return Optional.empty();
            }
            if (sent == 0) {
                List<SeenMachine> all = rebootDetector.unexpected(runId, target.cluster(), runner, shutsDown);
                List<String> nodes = all.stream().map(SeenMachine::node).toList();
                if (shutsDown
                        || isFirstChange
                        || transcript.forRun(runId).findNodesWithOpenJobs().stream()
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

        private CommandResult send(Target target, Command change, SeenMachine seen) {
            Command command = onlyOn(seen, change);
            boolean isNewRequest =
                    RebootCommands.takesNodeDown(command) && rebootDetector.request(runId, target.node());
            CommandResult result = command.kind() == Command.Kind.LAST_ACT || Reboot.isRequest(command)
                    ? SentShutdowns.send(run, target, command, seen.bootId())
                    : runner.run(target, command);
            if (isNewRequest && RebootCommands.hadNoEffect(result)) {
                rebootDetector.withdrawRequest(runId, target.node());
            }
            return result;
        }
    }
}
