package io.quiesce.runbooks.deploy;

/** A source from which Quiesce deploys runbooks automatically. */
enum DeploymentSource {
    /** At the start, from the folders beside the application, or from the jar. */
    SHIPPED("quiesce"),

    /** From the folder that is watched. */
    WATCHED("quiesce.runbooks");

    private final String source;

    DeploymentSource(String source) {
        this.source = source;
    }

    /** Returns the name that the engine records as the source of these deployments. */
    String sourceName() {
        return source;
    }
}
