package io.quiesce.vxvm.steps.state;

import io.quiesce.plan.Canonical;
import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import io.quiesce.plan.Surveyed;
import io.quiesce.vxvm.plan.LeavePlan;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of the survey before a leave.
 *
 * @param reboots whether the run goes on to reboot the node and bring it back; false in plans of earlier releases
 */
public record SurveyedLeave(LeavePlan plan, List<Finding> findings, boolean reboots) implements Surveyed.WithPlan {

    public static final String REBOOT = "vxvm-reboot-node";

    public SurveyedLeave {
        findings = List.copyOf(findings);
    }

    @Override
    public String hash() {
        return reboots ? new Canonical(plan.hash()).add("reboots").sha256() : plan.hash();
    }

    @Override
    public List<PlannedAct> acts() {
        return reboots
                ? Stream.of(plan.acts(), RebootActs.before(plan), RebootActs.after(plan))
                        .flatMap(List::stream)
                        .toList()
                : plan.acts();
    }

    @Override
    public int actsAfterReboot() {
        return reboots ? RebootActs.after(plan).size() : 0;
    }
}
