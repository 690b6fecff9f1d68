package io.quiesce.stacks.openvstorage.steps.shutdown;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsents;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.flush.SecondFlush;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.vms.GuestsOfPlan;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.support.MayStop;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Stops guests and flushes again just before nodes go down. That is needed after a patch, which may start guests, after
 * something was seen writing, and after the run has waited for a person. A guest that a person has started is stopped
 * only after a <i>Retry</i>. {@link PowerOffGate} still checks the result.
 */
@Component
record SecondDrain(
        FlushConsents consents, NodeReboots reboots, GuestsOfPlan guests, SecondFlush flush, MayStop mayStop) {

    private static final Set<String> STEPS =
            Set.of(Step.beanOf(PowerOffNodes.class), SharedSteps.PATCH_HOSTS, SharedSteps.REBOOT_HOSTS);

    private static final String WAIT = "late writes";
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    /**
     * Does one poll's work. Returns the outcome for the calling step, or empty if that step may go on to its checks.
     */
    Optional<Outcome> advance(Run run, String step, ShutdownPlan plan, List<String> going) {
        boolean isPatched = reboots.findByRuns(List.of(run.id())).stream().anyMatch(NodeReboot::patched);
        List<Sample> firstFlush = run.transcript().samples(SampleFlush.DRAIN);
        if (firstFlush.isEmpty()) {
            return Optional.empty();
        }
        Set<String> askedOff = run.transcript().powerOffRequests().keySet();
        SecondDrainRules rules = new SecondDrainRules(
                run.round() == 0,
                isPatched,
                askedOff,
                run.decisions().findLatestAbout(STEPS).map(Decision::choice).orElse(""),
                askedOff.isEmpty() ? recovered(run, plan) : Set.of());
        if (rules.mayHaveMissedWrites()) {
            // a skipped node may still have its first snapshot
            ShutdownMemo.change(
                    run,
                    record -> record.withFlushed(
                            record.flushed() || !rules.recovered().isEmpty()));
            ShutdownMemo.requireSecondFlush(run, List.of());
        }
        if (!rules.mustFlush(ShutdownMemo.read(run).secondFlush())) {
            return Optional.empty();
        }
        Set<String> excused =
                rules.excused(PowerOffGate.preconditions(run, plan).leftOut(), consents.find(run, firstFlush));
        Optional<Outcome> outcome = new Round(run, step, plan, going, excused).run(rules);
        if (outcome.filter(Outcome.Again.class::isInstance).isEmpty()) {
            Waits.show(run, WAIT, List.of());
        }
        return outcome;
    }

    /** The nodes that were skipped in the drain or lost on battery, and that answer again. They would go off without a flush. */
    private Set<String> recovered(Run run, ShutdownPlan plan) {
        Set<String> nodes = run.participants().toDrainIfBack();
        nodes.retainAll(plan.pools().stream().map(PoolToFlush::node).toList());

        if (!nodes.isEmpty()) {
            RunningGuests.read(plan, node -> !nodes.contains(node), run)
                    .notRead()
                    .forEach((target, why) -> nodes.remove(target.node()));
        }
        return nodes;
    }

    private final class Round {

        private final Run run;
        private final String step;
        private final ShutdownPlan plan;
        private final List<String> going;
        private final Set<String> excused;

        Round(Run run, String step, ShutdownPlan plan, List<String> going, Set<String> excused) {
            this.run = run;
            this.step = step;
            this.plan = plan;
            this.going = going;
            this.excused = excused;
        }

        Optional<Outcome> run(SecondDrainRules rules) {
            RunningGuests running = RunningGuests.read(plan, excused::contains, run);
            if (rules.needsNewSnapshots(running)) {
                Optional<Failure> left = flush.deleteSnapshots(run, step, plan, excused);
                if (left.isPresent()) {
                    return left.map(failure -> Outcome.transientFailure(aboutGoing(failure)));
                }
            }
            if (SecondDrainRules.mayWrite(running)) {
                ShutdownMemo.requireSecondFlush(run, running.asPlanned());
                return rules.mayStop(running) ? Optional.of(stop(running)) : Optional.empty();
            }
            GuestsOfPlan.noteStopped(run, plan, running);
            return otherWriters().or(() -> flush(rules.afterFlush()));
        }

        private Outcome stop(RunningGuests running) {
            Outcome asked = guests.stopAgain(run, running, step);
            if (asked instanceof Outcome.Failed failed) {
                return new Outcome.Failed(aboutGoing(failed.failure()), failed.mayPass(), failed.learned());
            }
            List<String> names =
                    running.asPlanned().stream().map(MachineToStop::name).toList();
            return asked instanceof Outcome.Done
                    ? waitFor(
                            "Not shut down yet: " + String.join(", ", names),
                            Failure.of(
                                    GUESTS_MAY_RUN,
                                    step,
                                    "Virtual machines were asked to shut down again, and still run: %s."
                                            .formatted(String.join(", ", names))))
                    : asked;
        }

        /**
         * Before new snapshots are made on a single node, checks that no other node uses its volumes. A guest there
         * might still write, and the flush would prove nothing.
         */
        private Optional<Outcome> otherWriters() {
            if (ShutdownMemo.read(run).flushed()) {
                return Optional.empty();
            }
            return plan.coversOneNode()
                    ? mayStop.ask(run, step, Target.listOf(plan.cluster(), going))
                    : Optional.empty();
        }

        private Optional<Outcome> flush(SecondFlushState next) {
            Optional<Failure> unfinished = flush.advance(run, step, plan, excused);
            if (unfinished.isEmpty()) {

                ShutdownMemo.change(run, record -> record.withSecondFlush(next));
                run.note("The volumes were flushed again.");
            }
            return unfinished.map(failure -> waitFor(
                    "The second flush has not finished, so %s must stay up".formatted(Naming.all(going)), failure));
        }

        private Outcome waitFor(String obstacle, Failure atTimeout) {
            if (OpenVStorageFailureReason.OUTPUT_UNREADABLE.code().equals(atTimeout.code())) {
                return Outcome.transientFailure(aboutGoing(atTimeout));
            }
            if (run.waited().compareTo(Waits.limit(run)) < 0) {
                Waits.show(run, WAIT, List.of(obstacle));
                return Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE));
            }
            flush.deleteSnapshots(run, step, plan, excused)
                    .ifPresent(left -> run.note("A snapshot of this run may be left on a volume."));
            return Outcome.failed(aboutGoing(atTimeout));
        }

        private Failure aboutGoing(Failure failure) {
            return failure.onNodes(going).withSkipMeaning(PowerOffSentences.THESE_STAY_ON);
        }
    }
}
