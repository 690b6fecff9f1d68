package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.ObjectLists;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the {@link FlushConsent} of a run. */
@Component
public final class FlushConsents {

    private final ObjectLists lists;

    FlushConsents(ObjectLists lists) {
        this.lists = lists;
    }

    /** @param samples the samples of the run's flush, oldest first */
    public FlushConsent find(Run run, List<Sample> samples) {
        if (samples.isEmpty()) {
            return FlushConsent.NONE;
        }
        Stream<String> unflushed = lists.findLatest(run.id(), SampleFlush.DRAIN).stream()
                .flatMap(list -> list.objects().stream().map(ListedObject::key));
        return new FlushConsent(findForced(run), unflushed.collect(Collectors.toSet()));
    }

    /** Returns the volumes and vPools that two people agreed to leave unflushed. */
    static Set<String> findForced(Run run) {
        return run.decisions()
                .objects(decision -> decision.isConfirmed(Decision.PROCEED)
                        && decision.step().equals(Step.beanOf(SampleFlush.class)));
    }

    /** Whether people have just cut the flush short, although it has volumes left that they were not asked about. */
    boolean isCutShortBeyondConsent(Run run) {
        List<Sample> samples = run.transcript().samples(SampleFlush.DRAIN);
        return run.decisions()
                        .findLatest(any -> true)
                        .filter(decision -> decision.isConfirmed(Decision.PROCEED))
                        .isPresent()
                && (samples.isEmpty() || find(run, samples).uncovered(samples.getLast()) > 0);
    }
}
