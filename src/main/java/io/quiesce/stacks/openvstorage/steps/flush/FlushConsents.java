package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.ObjectLists;
import io.quiesce.record.transcript.Sample;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the {@link FlushConsent} of a run. */
@Component
public final class FlushConsents {

    private final Decisions decisions;
    private final ObjectLists lists;
    private final Transcript transcript;

    FlushConsents(Decisions decisions, ObjectLists lists, Transcript transcript) {
        this.decisions = decisions;
        this.lists = lists;
        this.transcript = transcript;
    }

    /** @param samples the samples of the run's flush, oldest first */
    public FlushConsent find(String runId, List<Sample> samples) {
        if (samples.isEmpty()) {
            return FlushConsent.NONE;
        }
        Stream<String> unflushed = lists.findLatest(runId, SampleFlush.DRAIN).stream()
                .flatMap(list -> list.objects().stream().map(ListedObject::key));
        return new FlushConsent(findForced(runId), unflushed.collect(Collectors.toSet()));
    }

    /** Returns the volumes and vPools that two people agreed to leave unflushed. */
    Set<String> findForced(String runId) {
        return decisions.objects(
                runId,
                decision -> decision.isConfirmed(Decision.PROCEED)
                        && decision.step().equals(Step.beanOf(SampleFlush.class)));
    }

    /** Whether people have just cut the flush short, although it has volumes left that they were not asked about. */
    boolean isCutShortBeyondConsent(String runId) {
        List<Sample> samples = transcript.samples(runId, SampleFlush.DRAIN);
        return decisions
                        .findLatest(runId, any -> true)
                        .filter(decision -> decision.isConfirmed(Decision.PROCEED))
                        .isPresent()
                && (samples.isEmpty() || find(runId, samples).uncovered(samples.getLast()) > 0);
    }
}
