package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.plan.QuorumGuard;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Checks the Arakoon quorum just before the node is powered off. The pre-flight checks may be out of date by then. */
@Described(
        name = "Count masters",
        keywords = {"quorum", "Arakoon"},
        text = "Asks every Arakoon cluster which masters are healthy, and checks that a majority remains without the"
                + " node of the approved plan.",
        sets = {
            @Described.Sets(name = "quorumStays", text = "true if the node can be stopped"),
            @Described.Sets(name = "keptOnline", roles = VariableRole.END_REASON, text = "why it cannot be stopped")
        },
        refusesOnly = true,
        plan = true,
        doneWhen = "quorumStays")
@Component
final class CountMasters implements Step {

    private static final int MAX_REASON = 3900;

    @Override
    public Outcome run(Run run) {
        ShutdownPlan plan = run.approvedPlan(ShutdownPreflightResult.class).plan();
        Target node = new Target(plan.cluster(), plan.server());
        QuorumVerdict quorum = MasterCount.checkQuorumWithout(node, run);
        if (quorum instanceof QuorumVerdict.MustStayOn refused) {
            String reason = noteKeptOnline(run, node.node(), refused.why());
            return Outcome.done(Map.of("quorumStays", false, "keptOnline", reason));
        }
        run.note(QuorumGuard.sentence(quorum, node.node()));
        return Outcome.done(Map.of("quorumStays", true));
    }

    /** Notes why the node was not stopped. Returns the reason, shortened to fit a process variable. */
    static String noteKeptOnline(Run run, String node, String why) {
        run.note(node + " was not stopped: " + why);
        return Excerpt.truncate(why, MAX_REASON);
    }
}
