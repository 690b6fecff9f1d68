package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.Outcome;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.support.Failures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The combined answers of all nodes to one request, and what they mean for the first and the second flush. Pure.
 *
 * @param leftOut the nodes, vPools and volumes (as {@code vpool/id}) that the run goes on without
 * @param silent nodes that did not answer at all
 */
record FlushAnswers(ShutdownPlan plan, VolumeSample sample, Set<String> leftOut, Set<String> silent) {

    /** Returns a failure if a node or a vPool stayed silent. Callers treat that failure as temporary. */
    Optional<Failure> findSilenceFailure(String step) {
        return PlannedFlush.findSilenceFailure(step, sample, leftOut).map(failure -> failure.withSilent(silent));
    }

    /** @param then gives the outcome of the step, unless a node or a vPool was silent */
    Outcome unlessSilent(String step, Function<FlushAnswers, Outcome> then) {
        Optional<Failure> silence = findSilenceFailure(step);
        return silence.isPresent() ? Outcome.transientFailure(silence.get()) : then.apply(this);
    }

    /** Returns the volumes for which the request has not had its effect. */
    List<Volume> unfinished() {
        return sample.unflushedVolumes(leftOut);
    }

    /**
     * Whether only stuck volumes remain, all of which a person has skipped. Waiting cannot help then, so the run asks
     * at once whether to continue without them.
     */
    boolean isWaitingUseless(Set<String> excused) {
        return PlannedFlush.rows(plan, sample, excused).stream()
                        .map(DrainRow::key)
                        .allMatch(leftOut::contains)
                && sample.unflushedVolumes(excused).stream()
                        .allMatch(volume -> volume.state().stuck());
    }

    /**
     * Whether the volume stops with the nodes that were asked. That is true of the volumes they report as their own. It
     * is also true of a planned volume whose owner cannot be queried, because a hung owner reports nothing.
     */
    static boolean goesDown(Volume volume, Map<String, String> planned) {
        return volume.state().local() || (volume.state() != VolumeState.UNOWNED && planned.containsKey(volume.key()));
    }

    /**
     * Checks the answers to one request of the second flush. The excused nodes were not asked.
     *
     * @param text the sentence about the unfinished volumes, with a placeholder for them
     * @return why the nodes must stay on; empty if the request has had its effect everywhere
     */
    static Optional<Failure> judgeSecondFlush(
            String step,
            ShutdownPlan plan,
            Set<String> excused,
            Map<Target, Reading<VolumeReport>> reports,
            FailureReason reason,
            String text) {
        Map<Target, String> unreadable = NodeReadings.unreadable(reports);
        if (!unreadable.isEmpty()) {
            return Optional.of(Failures.onNodes(
                    OpenVStorageFailureReason.OUTPUT_UNREADABLE, step, unreadable, "These nodes stay on."));
        }
        FlushAnswers answers = new FlushAnswers(plan, Flush.sample(reports), excused, Set.of());
        Map<String, String> planned = plan.owners();
        planned.values().removeAll(excused);
        List<Volume> left = answers.unfinished().stream()
                .filter(volume -> !excused.contains(volume.vpool()))
                .filter(volume -> goesDown(volume, planned))
                .toList();
        return answers.findSilenceFailure(step)
                .or(() -> left.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Failure.of(reason, step, text.formatted(FlushSentences.listing(answers, left)))));
    }
}
