package io.quiesce.core.api;

/** The paths of the API, as templates. */
public final class Routes {

    public static final String ROOT = "/api/v1";
    public static final String DESCRIPTION = ROOT + "/openapi.json";

    public static final String CLUSTERS = ROOT + "/clusters";
    public static final String CLUSTER = CLUSTERS + "/{cluster}";
    public static final String CHECK = CLUSTER + "/check";
    public static final String HOLD = CLUSTER + "/hold";
    public static final String LIFT_HOLD = HOLD + "/lift";
    public static final String RUNBOOKS = CLUSTER + "/runbooks";

    public static final String RUNS = ROOT + "/runs";
    public static final String RUN = RUNS + "/{runId}";
    public static final String PLAN = RUN + "/plan";
    public static final String CHANGES = RUN + "/changes";
    public static final String QUESTIONS = RUN + "/questions";
    public static final String QUESTION = QUESTIONS + "/{taskId}";
    public static final String SUPPORT_BUNDLE = RUN + "/support-bundle.json";
    public static final String ABORT = RUN + "/abort";

    public static final String RELEASES = ROOT + "/releases";
    public static final String RELEASE = RELEASES + "/{digest}";
    public static final String TOKENS = ROOT + "/tokens";
    public static final String TOKEN = TOKENS + "/{tokenId}";

    private Routes() {}
}
