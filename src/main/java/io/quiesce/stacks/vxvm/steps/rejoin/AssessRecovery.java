package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.steps.drain.DrainRow;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/**
 * Finds the volumes that need a resynchronisation. If no member answers, the step assumes that recovery is needed. The
 * watch that follows then asks the operator.
 *
 * <p>A run with nothing to assess ends after this step. Its start cannot be refused, because the start request returns
 * before any host is probed.
 */
@Described(
        name = "Assess recovery",
        version = 2,
        text = "Checks on every node which volumes need resynchronisation, and which log speeds it up. It records the"
                + " results in the run and changes nothing.",
        sets = @Described.Sets(name = "needsRecovery", text = "false only if every volume is known to be in sync"),
        raisesStepFailed = false)
@Component
final class AssessRecovery implements Step {

    @Override
    public Outcome run(Run run) {
        String cluster = run.clusterName();
        Map<String, Reading<Member>> readings =
                new ClusterMembers(run).probeStorage(cluster, run.cluster().nodeNames());
        Recovery recovery = Recovery.of(readings);
        new TreeMap<>(recovery.silentNodes()).forEach((node, why) -> run.note(silenceSentence(node, readings, why)));
        for (DrainRow row : RecoveryRows.volumeRows(recovery)) {
            run.note("%s needs recovery (%s); %s".formatted(row.what(), row.state(), row.left()));
        }
        boolean whole = recovery.isKnownInSync(readings.keySet());
        if (whole) {
            run.note("No volume of %s needs recovery.".formatted(cluster));
        }
        return Outcome.done(Map.of("needsRecovery", !whole));
    }

    private static String silenceSentence(String node, Map<String, Reading<Member>> readings, String reason) {
        return readings.get(node) instanceof Reading.NotRead<Member>
                ? node + " could not be queried: " + reason
                : node + " cannot tell what needs recovery: " + reason;
    }
}
