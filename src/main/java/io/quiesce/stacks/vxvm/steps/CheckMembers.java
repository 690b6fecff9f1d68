package io.quiesce.stacks.vxvm.steps;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.MembershipResults;
import io.quiesce.stacks.vxvm.plan.StorageResults;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.NodeChanges;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.stacks.vxvm.steps.state.UndoneChanges;
import io.quiesce.steps.finalcheck.AbsentHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Check CVM and volumes",
        keywords = {"status", "state"},
        text = "For the status runbook. Finds out which nodes are members, and whether shared volumes are detached "
                + "or being resynchronised. It also reports faulted service groups and open GAB ports.",
        raisesStepFailed = false)
@Component
record CheckMembers(
        NodeChanges changes, UndoneChanges undone, Cautions cautions, ClusterLocks locks, LeaveRecords records)
        implements Step {

    static final String ASSESS_RECOVERY = "vxvm-assess-recovery";

    @Override
    public Outcome run(Run run) {
        String cluster = run.cluster().name();
        Map<String, Reading<Member>> readings =
                new ClusterMembers(run).probeStorage(cluster, AbsentHosts.answering(run));
        boolean isAnySilent = AbsentHosts.isAnySilent(run);
        undone.close(run, readings);
        Set<String> notPutBack = notPutBack(cluster, readings.keySet());
        List<CheckResult> found = new ArrayList<>(new MembershipResults(
                        cluster,
                        readings,
                        isAnySilent,
                        notPutBack,
                        draining(cluster, notPutBack),
                        LeaveChanges.awaitsRestart(run))
                .all());
        found.addAll(new StorageResults(cluster, readings, ASSESS_RECOVERY).all());
        run.memory().checks().save(found, run.now());
        clearGabCautions(run, readings);
        return Outcome.done();
    }

    private Set<String> notPutBack(String cluster, Set<String> nodes) {
        return nodes.stream()
                .filter(node -> changes.findPending(cluster, node)
                        .filter(leave -> !RejoinPlan.undoing(leave.record()).isEmpty())
                        .isPresent())
                .collect(Collectors.toSet());
    }

    private Set<String> draining(String cluster, Set<String> nodes) {
        return nodes.stream()
                .filter(node -> changes.findPending(cluster, node)
                        .map(DatedLeaveRecord::run)
                        .filter(earlier -> locks.runExists(earlier)
                                && records.find(earlier, node).leave() == LeaveProgress.NOT_ASKED)
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** Clears the warning about open GAB ports for each node that has closed them, is off, or is a member again. */
    private void clearGabCautions(Run run, Map<String, Reading<Member>> readings) {
        List<String> over = new ArrayList<>(AbsentHosts.off(run));
        Member.answeredAmong(readings).forEach((node, member) -> {
            if (member.membership().isMember() || GabPortCheck.warning(member).isEmpty()) {
                over.add(node);
            }
        });
        over.forEach(node -> cautions.clear(
                run.cluster().name(), node, GabPortCheck.TOPIC, run.lock().takenAt()));
    }
}
