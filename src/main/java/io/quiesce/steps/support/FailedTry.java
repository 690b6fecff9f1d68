package io.quiesce.steps.support;

import io.quiesce.record.transcript.Decision;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * How far a change had come when its step failed. Immutable.
 *
 * @param nodes the nodes that the failure named
 */
public record FailedTry(Instant at, List<String> nodes, CommandProgress progress) {

    public FailedTry {
        nodes = List.copyOf(nodes);
    }

    public boolean isAnsweredBy(Decision decision) {
        return !decision.at().isBefore(at) && decision.objects().equals(Set.copyOf(nodes));
    }
}
