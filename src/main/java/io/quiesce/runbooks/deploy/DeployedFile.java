package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.folder.RunbookFile;

/** A file of one version of a runbook, compared with what Quiesce ships. */
public record DeployedFile(RunbookFile file, Status status) {

    public enum Status {
        SHIPPED,
        /** Unedited, but the shipped file has changed since. */
        OUTDATED,
        EDITED,
        /** Quiesce ships nothing with its id. */
        ADDED
    }

    /** Whether a user has edited or added the file. Only an editor may replace such a file. */
    public boolean isOwn() {
        return status == Status.EDITED || status == Status.ADDED;
    }
}
