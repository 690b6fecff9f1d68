package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.steps.DrainRow;
import io.quiesce.vxvm.Actor;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Membership;
import io.quiesce.vxvm.Openness;
import io.quiesce.work.Assignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Collects the input for {@link LeaveObstacles}. */
@Component
final class LeaveLook {

    private final LeaveRecords records;
    private final ClusterMembers members;
    private final AgreedUse agreed;

    LeaveLook(LeaveRecords records, ClusterMembers members, AgreedUse agreed) {
        this.records = records;
        this.members = members;
        this.agreed = agreed;
    }

    /** @param own the membership that the caller has just read from the node */
    BeforeLeave before(Assignment assignment, LeavePlan plan, Reading<Membership> own) {
        if (own instanceof NotRead<Membership> silent) {
            return new BeforeLeave(
                    own, Map.of(), Optional.empty(), new NotRead<>(silent.why(), silent.result()), false, List.of());
        }
        Target node = plan.target();
        LeaveRecord record = records.of(assignment.rootId());
        Reading<Openness> openness = members.openness(node, assignment.runner());
        List<DrainRow> users = openness.asOptional()
                .map(open -> HeldVolumes.all(plan.node(), open))
                .orElse(List.of());
        return new BeforeLeave(
                own,
                members.memberships(plan.cluster(), plan.survivors(), assignment.runner()),
                plan.actor() == Actor.VCS ? Optional.of(members.groups(node, assignment.runner())) : Optional.empty(),
                openness,
                record.isForced(),
                agreed.uncoveredHolders(assignment.rootId(), record, users));
    }
}
