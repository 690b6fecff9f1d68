package io.quiesce.runbooks;

import io.quiesce.run.lock.ClusterLock;
import java.util.Optional;
import org.camunda.bpm.model.bpmn.instance.EndEvent;

/** Compares what the end event of a run says with what has happened. Asks no host; uses the caller's transaction. */
public interface ResultCheck {

    /**
     * Returns a clause that says why the run is not done; empty if the end is true. Also names in the run's record
     * what was knowingly left undone.
     */
    Optional<String> findFailure(ClusterLock lock, String definitionId, EndEvent end);
}
