package io.quiesce.runbooks.deploy;

/** A route by which Quiesce deploys runbooks from a folder automatically. */
enum Door {
    /** At the start, from the folders beside the application, or from the jar. */
    SHIPPED("quiesce"),

    /** From the folder that is watched. */
    WATCHED("quiesce.runbooks");

    private final String source;

    Door(String source) {
        this.source = source;
    }

    /** Returns the source that the engine records for deployments through this door. */
    String source() {
        return source;
    }
}
