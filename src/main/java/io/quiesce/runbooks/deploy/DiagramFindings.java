package io.quiesce.runbooks.deploy;

import io.quiesce.core.facts.Finding;
import java.util.List;

/** Supplies findings about the diagrams of a run, for the person who approves its plan. */
@FunctionalInterface
public interface DiagramFindings {

    /** Returns the findings for an active run. */
    List<Finding> findByRun(String runId);
}
