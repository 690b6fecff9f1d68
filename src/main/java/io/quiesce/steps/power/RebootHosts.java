package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.OTHER_MACHINE;
import static io.quiesce.steps.support.StepFailureReason.REBOOT_NOT_REQUESTED;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.remote.hosts.BlockerProbe;
import io.quiesce.remote.hosts.Boot;
import io.quiesce.remote.hosts.Reboot;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.execution.SentChange;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.lock.SeenMachine;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.applications.SentShutdowns;
import io.quiesce.steps.machines.BlockerWait;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.steps.machines.MachineFindings;
import io.quiesce.steps.machines.RebootDetector;
import io.quiesce.steps.support.ChosenNodes;
import io.quiesce.steps.support.DrainSettings;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.RebootOption;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * Three things keep a reboot from happening twice. The old boot id is stored before the command is sent. The command
 * works only in that boot. And within that boot, its job directory or the stored acceptance stops a second copy.
 */
@Described(
        name = "Reboot hosts and wait",
        keywords = {"restart", "boot id"},
        internal = true,
        text = "Reboots each chosen node once, and waits until the same machine answers with a new boot id and has "
                + "finished its boot. If the run was started with onlyIfNeeded, it asks each node first. A node of "
                + "Open vStorage or VxVM must be out of service.",
        parts = ChosenNodes.class,
        changes = NodeScope.SELECTED_BY_TASK,
        plan = true,
        sets = @Described.Sets(name = "hostsLeftOut", text = "true if some of the chosen nodes were skipped"),
        skipMeans = Absence.SKIPPED_AT_REBOOT)
@Component
record RebootHosts(
        RebootNodes nodes,
        NodeReboots records,
        NodeMachines machines,
        RebootDetector boots,
        SentChanges changes,
        BlockerWait blockers,
        EngineHost engineHost,
        DrainSettings settings,
        AfterBoot afterBoot,
        SeriesTurn turn,
        SentShutdowns shutdowns)
        implements Step {

    private static final String SKIPPING =
            "The run treats these nodes as they are, whether they have rebooted or not. One that has got the command may still go down.";
    private static final String NOT_REBOOTED = "These nodes are not rebooted. The run continues.";
    private static final Duration MIN_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    @Override
    public Outcome run(Run run) {
        if (run.round() == 0) {
            run.approvedPlan();
        }
        List<Target> chosen = nodes.select(run);
        Round round = new Round(run);
        Optional<Outcome> unfinished =
                round.advance(chosen).or(() -> afterBoot.check(run, name(), chosen, round.newBoots));
        if (unfinished.isPresent()) {
            return unfinished.get();
        }
        // a node that a person has skipped may have rebooted since its last probe
        shutdowns.refresh(run, run.cluster().nodeNames());
        records.close(run.id(), Target.names(chosen), run.workId());
        return Outcome.done(Map.of("hostsLeftOut", nodes.isAnySkipped(run)));
    }

    private static boolean hasChangedNothing(CommandResult result) {
        return Reboot.isRefusal(result) || BlockerProbe.wasBlocked(result);
    }

    /** Probes the nodes once, and sends what is due. Only the step's own thread writes the records. */
    private final class Round {

        private final Run run;
        private final Map<String, NodeMachine> approved;
        private final Map<Target, NodeReboot> reboots = new TreeMap<>();
        private final NodeProblems problems = new NodeProblems();
        private final Map<Target, String> busy = new TreeMap<>();
        private final Map<Target, String> awaited = new TreeMap<>();
        private final Map<Target, Boot> newBoots = new TreeMap<>();

        Round(Run run) {
            this.run = run;
            this.approved = machines.findApproved(run.id());
        }

        /**
         * Returns empty once every node is back or needs no reboot. A failure waits for the nodes that are under way.
         */
        Optional<Outcome> advance(List<Target> chosen) {
            chosen.forEach(target -> reboots.put(target, records.current(run.id(), target.node(), run.workId())));
            reboots.values().removeIf(NodeReboot::isOver);
            Map<Target, Boot> due = probe();
            followEarlierRequests(due);
            dropUnneeded(due);
            Optional<Outcome> veto = nodes.awaitDrain(run, name(), due.keySet()).or(() -> {
                busy.putAll(blockers.busy(run, due.keySet(), BlockerProbe::findAll));
                due.keySet().removeAll(busy.keySet());
                return nodes.veto(run, name(), List.copyOf(due.keySet()));
            });
            if (veto.isEmpty()) {
                request(due);
            }
            Waits.showNodes(run, "reboots", awaited);
            if (!awaited.isEmpty()) {
                // no host is back within a moment of its request
                Duration shortest = due.isEmpty() ? MIN_PAUSE : MAX_PAUSE;
                return Optional.of(Outcome.again(Pauses.after(run.waited().dividedBy(4), shortest, MAX_PAUSE)));
            }
            return veto.or(() -> blockers.outcome(run, name(), busy, NOT_REBOOTED))
                    .or(() -> problems.outcome(name(), SKIPPING, failure -> failure));
        }

        /** Returns the nodes that may still need the command. */
        private Map<Target, Boot> probe() {
            Map<Target, Boot> due = new TreeMap<>();
            each(reboots.keySet(), target -> Boot.read(target, run.runner())).forEach((target, reading) -> {
                reading.asOptional().ifPresent(boot -> SentShutdowns.closeEarlierBoots(run, target, boot));
                RebootVerdict verdict = refusal(target)
                        .orElseGet(
                                () -> RebootVerdict.of(rebootOf(target), machineOf(target), reading, timing(target)));
                switch (verdict.next()) {
                    case REQUEST -> due.put(target, reading.orElseThrow());
                    case BACK -> cameBack(target, reading.orElseThrow());
                    case RENAMED -> cameBackRenamed(target, reading.orElseThrow());
                    default -> applyVerdict(target, verdict);
                }
            });
            return due;
        }

        private Optional<RebootVerdict> refusal(Target target) {
            String id = machineOf(target).id();
            if (id.isEmpty()) {
                return Optional.of(RebootVerdict.fail(
                        REBOOT_NOT_REQUESTED, "the plan does not say which machine it is, so it is not rebooted"));
            }
            return engineHost.ids().contains(id)
                    ? Optional.of(RebootVerdict.fail(
                            REBOOT_NOT_REQUESTED, "Quiesce itself runs on it, so it is not rebooted"))
                    : Optional.empty();
        }

        /**
         * Removes the nodes that already have the reboot command from {@code due}. A node stays due if it refused the
         * command of an earlier attempt.
         */
        private void followEarlierRequests(Map<Target, Boot> due) {
            List<Target> requested =
                    due.keySet().stream().filter(target -> !isPlanned(target)).toList();
            each(requested, this::earlierRequest)
                    .forEach((target, latest) -> latest.filter(
                                    change -> change.isOwn() || !hasChangedNothing(change.result()))
                            .ifPresent(change -> {
                                due.remove(target);
                                answered(target, change.result());
                            }));
        }

        /** Returns the last reboot request. A recorded refusal counts even if the node can no longer report it. */
        private Optional<SentChange> earlierRequest(Target target) {
            Command command = command(target);
            return changes.recordedExit(run, target, command)
                    .filter(Reboot::isRefusal)
                    .map(refusal -> new SentChange(refusal, true, Duration.ZERO))
                    .or(() -> changes.pollLatestDelivered(run, target, command));
        }

        private void dropUnneeded(Map<Target, Boot> due) {
            List<Target> asked = due.keySet().stream().filter(this::isPlanned).toList();
            if (asked.isEmpty() || !RebootOption.ONLY_IF_NEEDED.isOn(run.lock().settings())) {
                return;
            }
            RebootNeeded.probe(run, asked).forEach((target, needed) -> {
                if (needed instanceof Reading.NotRead<RebootNeed> unknown) {
                    due.remove(target);
                    problems.add(target, NO_ANSWER, "cannot check whether it needs a reboot: " + unknown.why());
                } else if (!needed.orElseThrow().isNeeded()) {
                    Boot boot = Objects.requireNonNull(due.remove(target));
                    keep(target, rebootOf(target).notNeeded(boot.kernel(), boot.id()));
                    run.note(target.node() + " needs no reboot.");
                }
            });
        }

        private void request(Map<Target, Boot> due) {
            if (!due.isEmpty()) {
                run.requirePlanned(SharedSteps.REBOOT_HOSTS);
            }
            due.forEach((target, boot) -> {
                // a request that is sent again keeps its time, or the wait for it would never end
                Instant first = Objects.requireNonNullElse(rebootOf(target).requestedAt(), run.now());
                keep(target, rebootOf(target).requested(boot.kernel(), boot.id(), boot.isFinished(), first));
            });
            each(due.keySet(), target -> changes.send(run, target, command(target)))
                    .forEach((target, result) -> {
                        if (result instanceof NotStarted) {
                            problems.add(target, Failures.reasonOf(result), Reading.endingText(result));
                        } else {
                            answered(target, result);
                        }
                    });
        }

        private void answered(Target target, CommandResult result) {
            if (BlockerProbe.wasBlocked(result)) {
                // update the record first: without its job directory, polling a sent request would start it again
                keep(target, rebootOf(target).withdrawn());
                boots.withdrawRequest(run.id(), target.node());
                run.runner().forget(target, command(target).id());
                busy.put(target, BlockerWait.JUST_BEGUN);
                return;
            }
            if (Reboot.isRefusal(result)) {
                problems.add(target, REBOOT_NOT_REQUESTED, "the reboot was refused, " + Reading.endingText(result));
                return;
            }
            if (HeldJobs.hasEnded(result)) {
                keep(target, rebootOf(target).accepted(run.now()));
            }
            applyVerdict(target, RebootVerdict.stillUp(timing(target)));
        }

        /**
         * Accepts a new host name for now, unless it is that of another node. {@link AfterBoot} asks a person about it.
         */
        private void cameBackRenamed(Target target, Boot boot) {
            NodeMachine found = new NodeMachine(target.node(), boot.machineId(), boot.name());
            if (MachineFindings.check(List.of(found), run.cluster().nodeNames(), Map.of())
                    .isEmpty()) {
                cameBack(target, boot);
            } else {
                problems.add(target, OTHER_MACHINE, "it has come back with the name of another node: " + boot.name());
            }
        }

        private void cameBack(Target target, Boot boot) {
            NodeReboot before = rebootOf(target);
            newBoots.put(target, boot);
            boots.accept(run, new SeenMachine(machineOf(target), boot.id()));
            keep(target, before.rebooted(boot.kernel(), boot.id()));
            // release the job if its result was lost in the reboot, or its directory would outlive the step
            changes.release(run, target, command(target));
            run.note("%s has rebooted. Kernel before: %s, now: %s."
                    .formatted(target.node(), before.kernelBefore(), boot.kernel()));
        }

        private void applyVerdict(Target target, RebootVerdict verdict) {
            if (verdict.next() == RebootVerdict.Next.FAIL) {
                problems.add(target, verdict.reason(), verdict.problem());
            } else {
                awaited.put(target, verdict.problem());
            }
        }

        private RebootVerdict.Timing timing(Target target) {
            Instant requestedAt = Objects.requireNonNullElse(rebootOf(target).requestedAt(), run.since());
            Instant since = Collections.max(List.of(requestedAt, run.since()));
            return new RebootVerdict.Timing(
                    Duration.between(since, run.now()), settings.downWithin(), turn.timeout(run, target));
        }

        private Command command(Target target) {
            return Reboot.request(machineOf(target).id(), rebootOf(target).bootBefore());
        }

        private void keep(Target target, NodeReboot reboot) {
            records.save(reboot);
            reboots.put(target, reboot);
        }

        private boolean isPlanned(Target target) {
            return rebootOf(target).state() == NodeReboot.State.PLANNED;
        }

        private NodeReboot rebootOf(Target target) {
            return Objects.requireNonNull(reboots.get(target));
        }

        private NodeMachine machineOf(Target target) {
            return approved.getOrDefault(target.node(), new NodeMachine(target.node(), "", ""));
        }

        private <R> Map<Target, R> each(Collection<Target> targets, Function<Target, R> work) {
            return run.nodes(targets).ifAny().ask(work);
        }
    }
}
