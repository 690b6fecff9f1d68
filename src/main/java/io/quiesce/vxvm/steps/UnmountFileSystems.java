package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.hosts.Asked;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Drains;
import io.quiesce.vxvm.ClusterMount;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.LeavePlan.GroupMove;
import io.quiesce.vxvm.LeavePlan.Primary;
import io.quiesce.vxvm.Mounts;
import io.quiesce.vxvm.Openness;
import io.quiesce.vxvm.ServiceGroups;
import io.quiesce.vxvm.Vcs;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * VCS unmounts a busy file system by force, so the step checks for holders before it asks VCS. {@link Unmounting}
 * explains the order of the actions.
 */
@Described(
        name = "Unmount file systems",
        version = 2,
        text = "First the step moves the CFS primaries of the node to other members. Then it unmounts "
                + "checkpoints. Next it has VCS take the groups that mount file systems offline. Last it "
                + "unmounts what else was mounted by hand. It does not unmount what is in use, unless two "
                + "people agreed to the cost.",
        destructive = true,
        plan = true,
        needs = {"haltServiceGroups", "haltOtherApplications", "sampleOpenVolumes or force:offline-anyway"})
@Component
final class UnmountFileSystems implements Step {

    static final String STEP = "Unmount file systems";

    private final ApprovedPlan plans;
    private final LeaveRecords records;
    private final ClusterMembers members;
    private final LeaveSteps steps;
    private final AgreedUse agreed;

    UnmountFileSystems(
            ApprovedPlan plans, LeaveRecords records, ClusterMembers members, LeaveSteps steps, AgreedUse agreed) {
        this.plans = plans;
        this.records = records;
        this.members = members;
        this.steps = steps;
        this.agreed = agreed;
    }

    @Override
    public Outcome run(Assignment assignment) {
        LeavePlan plan = plans.of(assignment.rootId(), SurveyedLeave.class).plan();
        Target node = new Target(plan.cluster(), plan.node());
        Reading<Openness> openness = members.openness(node, assignment.runner());
        if (openness instanceof NotRead<Openness> silent) {
            return steps.silent(assignment, STEP, node, silent, "");
        }
        Optional<Reading<Vcs>> groups = plan.moves().stream().anyMatch(GroupMove::mounts)
                ? Optional.of(members.groups(node, assignment.runner()))
                : Optional.empty();
        if (groups.isPresent() && groups.get() instanceof NotRead<Vcs> silent) {
            return steps.silent(assignment, STEP, node, silent, "");
        }
        Openness open = openness.asOptional().orElseThrow();
        List<Drains.Row> notAgreed = agreed.beyond(
                assignment.rootId(), records.of(assignment.rootId()), HeldVolumes.users(plan.node(), open));
        return act(
                assignment,
                plan,
                node,
                Unmounting.next(
                        plan, alone(assignment, plan, open), open, notAgreed, groups.flatMap(Reading::asOptional)));
    }

    /** Returns the mount points whose primary is the node and that no survivor has mounted. */
    private Set<String> alone(Assignment assignment, LeavePlan plan, Openness open) {
        return plan.primaries().stream()
                .map(Primary::point)
                .filter(point -> Unmounting.isPrimary(plan, open, point))
                .filter(point ->
                        Unmounting.isAlone(members.mounted(plan.cluster(), plan.survivors(), point, assignment.runner())
                                .values()))
                .collect(Collectors.toSet());
    }

    private Outcome act(Assignment assignment, LeavePlan plan, Target node, Unmounting next) {
        if (next instanceof Unmounting.MovePrimary move) {
            return movePrimary(assignment, plan, move.primary());
        }
        if (next instanceof Unmounting.InUse use) {
            return steps.failed(
                    assignment,
                    STEP,
                    node,
                    "Shared volumes are in use by programs that nobody agreed to cut off: %s."
                            .formatted(HeldVolumes.words(use.users())),
                    "");
        }
        if (next instanceof Unmounting.TakeOffline offline) {
            return takeOffline(assignment, plan, node, offline);
        }
        return next instanceof Unmounting.Unmount unmount ? unmount(assignment, node, unmount.mount()) : Outcome.done();
    }

    private Outcome movePrimary(Assignment assignment, LeavePlan plan, Primary primary) {
        records.change(assignment.rootId(), record -> record.withPrimary(primary.point()));
        Target to = new Target(plan.cluster(), primary.toNode());
        Reading<Asked> asked = new Mounts(assignment.runner()).makePrimary(to, primary.point());
        return goOn(
                assignment,
                to,
                asked,
                "%s could not become CFS primary of %s".formatted(primary.toNode(), primary.point()),
                "The CFS primary of %s is still %s.".formatted(primary.point(), plan.host()));
    }

    private Outcome takeOffline(Assignment assignment, LeavePlan plan, Target node, Unmounting.TakeOffline offline) {
        GroupMove move = offline.move();
        records.change(assignment.rootId(), record -> record.withGroup(new LeaveRecord.Halted(move.group(), "", true)));
        String still = "The service group %s is not offline on the node.".formatted(move.group());
        if (offline.isMoving()) {
            return steps.againOrFailed(assignment, STEP, node, still, "");
        }
        Reading<Asked> asked = new ServiceGroups(assignment.runner()).offline(node, move.group(), plan.host());
        return goOn(
                assignment,
                node,
                asked,
                "VCS refused to take the service group %s offline".formatted(move.group()),
                still);
    }

    private Outcome unmount(Assignment assignment, Target node, ClusterMount mount) {
        records.change(assignment.rootId(), record -> record.withMount(mount));
        Reading<Asked> asked = new Mounts(assignment.runner()).unmount(node, mount);
        return goOn(
                assignment,
                node,
                asked,
                "%s could not be unmounted".formatted(mount.point()),
                "%s is still mounted.".formatted(mount.point()));
    }

    private Outcome goOn(Assignment assignment, Target where, Reading<Asked> asked, String refused, String still) {
        Optional<String> refusal = LeaveSteps.refusal(asked);
        return refusal.isPresent()
                ? steps.failed(assignment, STEP, where, refused + ": " + LeaveSteps.sentence(refusal.get()), "")
                : steps.againOrFailed(assignment, STEP, where, still, "");
    }
}
