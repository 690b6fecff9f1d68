package io.quiesce.runbooks.folder;

/** Stops the application from starting when the folder to watch is missing or unreadable. */
public final class UnusableFolderException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableFolderException(String folder, String why) {
        super(
                "quiesce.runbooks is '%s', expected a folder that can be read, with diagrams (*.bpmn) and forms (*.form): %s."
                        .formatted(folder, why));
    }
}
