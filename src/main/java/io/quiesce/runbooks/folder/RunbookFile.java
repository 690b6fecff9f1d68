package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.FileKind;

/**
 * A diagram, form or script that a runbook uses.
 *
 * @param id how others refer to it: the id of a process or form, or the name that commands use
 * @param resource its name in the deployment
 */
public record RunbookFile(FileKind kind, String id, String resource, String text) {

    /** Returns its path in an editor's folder. */
    public String path() {
        return kind == FileKind.OTHER ? id : fileName();
    }

    public String fileName() {
        return FileNames.last(resource.replace('\\', '/'));
    }
}
