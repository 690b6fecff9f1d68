package io.quiesce.steps;

import io.quiesce.transcript.Decision;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * How far a change had come when its step failed. Immutable.
 *
 * @param nodes the nodes that the failure named
 */
record FailedTry(Instant at, List<String> nodes, CommandProgress progress) {

    FailedTry {
        nodes = List.copyOf(nodes);
    }

    boolean isAnsweredBy(Decision decision) {
        return !decision.at().isBefore(at) && decision.objects().equals(Set.copyOf(nodes));
    }
}
