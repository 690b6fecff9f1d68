package io.quiesce.run.execution;

import io.quiesce.record.transcript.SupersededException;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.BeforeStep;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.stereotype.Component;

/** Runs the step of a claimed work item on the calling thread. Thread-safe. */
@Component
final class StepRunner {

    private static final Logger log = LoggerFactory.getLogger(StepRunner.class);

    private final WorkRows rows;
    private final Transcript transcript;
    private final RunnerChain chain;
    private final List<BeforeStep> preparations;
    private final BeanFactory beans;
    private final HostLeftovers leftovers;
    private final StepEndings endings;
    private final RunSources sources;

    StepRunner(
            WorkRows rows,
            Transcript transcript,
            RunnerChain chain,
            List<BeforeStep> preparations,
            BeanFactory beans,
            HostLeftovers leftovers,
            StepEndings endings,
            RunSources sources) {
        this.rows = rows;
        this.transcript = transcript;
        this.chain = chain;
        this.preparations = List.copyOf(preparations);
        this.beans = beans;
        this.leftovers = leftovers;
        this.endings = endings;
        this.sources = sources;
    }

    /**
     * Runs the step and stores how it ended.
     *
     * @param abandoned whether to store nothing, because the work is cancelled or a stopping engine will requeue it
     * @return the pause after which the work is due again, if it was postponed
     */
    Optional<Duration> run(ActiveWorkItem activeWorkItem, WorkItem item, BooleanSupplier abandoned) {
        preparations.forEach(BeforeStep::catchUp);
        leftovers.removeInheritedFiles(item.runId());
        TranscribingRunner runner = chain.recorded(item.origin(), () -> rows.isRunningHere(item.id()));
        activeWorkItem.begun(item.runId(), runner);
        Outcome outcome;
        try {
            outcome = runFenced(item, runner);
        } catch (StepRefusedException refused) {
            outcome = Outcome.failed(refused.failure());
        } catch (SupersededException superseded) {
            log.warn("step {} of run {}: {}", item.step(), item.runId(), superseded.getMessage());
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            return abandoned.getAsBoolean() ? Optional.empty() : endings.settleThrown(item, e);
        }
        return abandoned.getAsBoolean() ? Optional.empty() : endings.settle(item, outcome, runner);
    }

    private Outcome runFenced(WorkItem item, TranscribingRunner runner) {
        Step step = beans.getBean(item.bean(), Step.class);
        return transcript.runFenced(() -> rows.isOurs(item.id()), () -> {
            if (item.movesToken() && !step.handlesOrphanedJobs()) {
                leftovers.stopOrphanedJobs(item, runner);
            }
            return chain.runGated(item.run(runner, sources), step, run -> {
                Outcome outcome = step.run(run);
                if (step instanceof PreflightStep preflight && outcome instanceof Outcome.Done) {
                    beans.getBean(PreflightListener.class).afterPreflight(run, preflight);
                }
                return outcome;
            });
        });
    }
}
