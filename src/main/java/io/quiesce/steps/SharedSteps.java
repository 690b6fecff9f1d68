package io.quiesce.steps;

import io.quiesce.plan.StepKind;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.Set;

/** The bean names of the shared steps that a plan lists. The steps of a stack are left to the plan of that stack. */
final class SharedSteps {

    static final String RUN_COMMAND = "runCommand";
    static final String ACT_BY_COMMAND = "actByCommand";
    static final String SAMPLE_COMMAND = "sampleCommand";
    static final String HALT_APPLICATIONS = "haltApplications";
    static final String START_APPLICATIONS = "startApplications";
    static final String SHUT_DOWN_HOSTS = "shutDownHosts";
    static final String SWITCH_ON_HOSTS = "switchOnHosts";

    private static final Set<String> LISTED = Set.of(
            RUN_COMMAND,
            ACT_BY_COMMAND,
            SAMPLE_COMMAND,
            HALT_APPLICATIONS,
            START_APPLICATIONS,
            SHUT_DOWN_HOSTS,
            SWITCH_ON_HOSTS);

    private SharedSteps() {}

    /** Whether the step with this bean name gets rows in the plan. */
    static boolean isListed(String bean) {
        return LISTED.contains(bean);
    }

    static StepKind kindOf(DrawnAct act) {
        if (act.bean().equals(SAMPLE_COMMAND)) {
            return StepKind.wait;
        }
        // an expression may evaluate to "yes" at run time
        boolean isRead = act.bean().equals(RUN_COMMAND) && Set.of("", "no").contains(act.input("acts"));
        return isRead ? StepKind.read : StepKind.change;
    }
}
