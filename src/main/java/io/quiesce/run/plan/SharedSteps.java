package io.quiesce.run.plan;

import java.util.Set;

/** The bean names of the shared steps that a plan lists. The steps of a stack are left to the plan of that stack. */
public final class SharedSteps {

    public static final String RUN_COMMAND = "runCommand";
    public static final String ACT_BY_COMMAND = "actByCommand";
    public static final String SAMPLE_COMMAND = "sampleCommand";
    public static final String RUN_CHECK = "runCheck";
    public static final String CHECK_BY_COMMAND = "checkByCommand";
    public static final String RECORD_ANSWERS = "recordAnswers";
    public static final String HALT_APPLICATIONS = "haltApplications";
    public static final String START_APPLICATIONS = "startApplications";
    public static final String SHUT_DOWN_HOSTS = "shutDownHosts";
    public static final String SWITCH_ON_HOSTS = "switchOnHosts";
    public static final String DOWNLOAD_PATCHES = "downloadPatches";
    public static final String PATCH_HOSTS = "patchHosts";
    public static final String STOP_AGAIN = "stopAgain";
    public static final String REBOOT_HOSTS = "rebootHosts";
    public static final String PROVE_RESTART = "proveRestart";

    private static final Set<String> LISTED = Set.of(
            RUN_COMMAND,
            ACT_BY_COMMAND,
            SAMPLE_COMMAND,
            RUN_CHECK,
            CHECK_BY_COMMAND,
            RECORD_ANSWERS,
            HALT_APPLICATIONS,
            START_APPLICATIONS,
            SHUT_DOWN_HOSTS,
            SWITCH_ON_HOSTS,
            DOWNLOAD_PATCHES,
            PATCH_HOSTS,
            STOP_AGAIN,
            REBOOT_HOSTS);

    private SharedSteps() {}

    /** Whether the step with this bean name gets rows in the plan. */
    public static boolean isDrawnStep(String bean) {
        return LISTED.contains(bean);
    }

    public static boolean isCheck(String bean) {
        return bean.equals(RUN_CHECK) || bean.equals(CHECK_BY_COMMAND) || bean.equals(RECORD_ANSWERS);
    }
}
