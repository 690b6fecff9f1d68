package io.quiesce.runbooks.deploy;

import java.util.Optional;
import org.camunda.bpm.engine.repository.ProcessDefinition;

/** Keeps a deployment from taking a released edit out of use without a release. Uses the caller's transaction. */
public interface ReleasedEdits {

    /**
     * Makes a new version wait for a release if it replaces a released edit, and tells the approvers. Call it before
     * the engine has written the version.
     *
     * @return empty if it replaces none, or if none of the runbook's clusters needs a second person
     */
    Optional<Replacement> protect(ProcessDefinition version, RunbookContent content, Origin origin);

    /** Whether this version has replaced a released edit that is still in use. */
    boolean isWaiting(String definitionId);

    /** How a version of a runbook came about. */
    enum Origin {
        /** Quiesce has deployed its own files, at the start or for a changed inventory. */
        UPGRADE,
        /** A folder's runbook calls it, and so brings a copy. Its current version is restored afterwards. */
        CALLER,
        /** A person or the watched folder. */
        EDITOR
    }
}
