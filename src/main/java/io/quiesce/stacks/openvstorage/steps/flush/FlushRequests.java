package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Sends one request of a flush to all nodes of the approved plan that serve a vPool, at the same time. */
@Component
final class FlushRequests {

    /** The beans of the steps of a flush. */
    static final Set<String> STEPS =
            Set.of(Step.beanOf(BeginFlush.class), Step.beanOf(SampleFlush.class), Step.beanOf(DeleteSnapshots.class));

    private final Participants participants;

    FlushRequests(Participants participants) {
        this.participants = participants;
    }

    /** The method of {@link Volumes} to call for each node. */
    interface FlushRequest {
        Reading<VolumeReport> ask(Volumes volumes, Target target, List<VPoolAccess> pools, String snapshot);
    }

    /**
     * The combined answers of all nodes.
     *
     * @param leftOut the nodes, vPools and volumes (as {@code vpool/id}) that a person decided to go on without
     * @param silent nodes that did not answer at all
     */
    record FlushAnswers(ShutdownPlan plan, VolumeSample sample, Set<String> leftOut, Set<String> silent) {

        /** Returns a failure if a node or a vPool stayed silent. Callers treat that failure as temporary. */
        Optional<Failure> silence(String step) {
            return PlannedFlush.silence(step, sample, leftOut).map(failure -> failure.withSilent(silent));
        }
    }

    FlushAnswers ask(StepContext context, FlushRequest request) {
        String runId = context.runId();
        ShutdownPlan plan = context.approvedPlan(SurveyedShutdown.class).plan();
        Volumes volumes = new Volumes(context.runner());
        Set<String> silent = ConcurrentHashMap.newKeySet();
        VolumeSample sample = PlannedFlush.over(plan, context.fanOut(), (target, pools) -> {
            // where all nodes are asked, a stopped volume shows as one that nobody owns
            List<String> expected = plan.ofOneServer() ? PlannedFlush.expectedOn(plan, target) : List.of();
            Reading<VolumeReport> reading =
                    request.ask(volumes.expecting(expected), target, pools, LeftoverNames.snapshot(runId));
            if (reading instanceof Reading.NotRead<VolumeReport> failed && failed.isSilence()) {
                silent.add(target.node());
            }
            return reading;
        });
        Set<String> leftOut = participants.in(runId).exemptFrom(RunPart.FLUSH);
        return new FlushAnswers(plan, sample, PlannedFlush.leftOut(plan, sample, leftOut), silent);
    }

    /**
     * Asks all nodes and turns their combined answers into the outcome of the step.
     *
     * @param then not called if a node or vPool was silent
     */
    Outcome run(StepContext context, String step, FlushRequest request, Function<FlushAnswers, Outcome> then) {
        FlushAnswers answers = ask(context, request);
        Optional<Failure> silence = answers.silence(step);
        return silence.isPresent() ? Outcome.disturbed(silence.get()) : then.apply(answers);
    }
}
