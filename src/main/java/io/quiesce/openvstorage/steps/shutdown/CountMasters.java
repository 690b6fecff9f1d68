package io.quiesce.openvstorage.steps.shutdown;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.VariableRole;
import io.quiesce.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.openvstorage.shutdown.QuorumGuard;
import io.quiesce.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.support.Excerpt;
import io.quiesce.transcript.Transcript;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Counts live just before the server is powered off, instead of relying on the survey. */
@Described(
        name = "Count masters",
        keywords = {"quorum", "Arakoon"},
        text = "Asks every Arakoon cluster which masters are healthy, and counts whether more than half "
                + "of them stay without the server of the approved plan.",
        sets = {
            @Described.Sets(name = "quorumStays", text = "true if the server may go"),
            @Described.Sets(name = "keptOnline", roles = VariableRole.END_REASON, text = "why it may not")
        },
        refusesOnly = true,
        plan = true,
        doneWhen = "quorumStays")
@Component
final class CountMasters implements Step {

    private static final int MAX_REASON = 3900;

    private final ApprovedPlan plans;
    private final MasterCount masters;
    private final Transcript transcript;

    CountMasters(ApprovedPlan plans, MasterCount masters, Transcript transcript) {
        this.plans = plans;
        this.masters = masters;
        this.transcript = transcript;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String runId = assignment.runId();
        ShutdownPlan plan = plans.of(runId, SurveyedShutdown.class).plan();
        Target server = new Target(plan.cluster(), plan.server());
        QuorumVerdict quorum = masters.without(server, assignment.runner());
        if (quorum instanceof QuorumVerdict.MustStayOn refused) {
            String reason = noteKeptOnline(transcript, runId, server.node(), refused.why());
            return Outcome.done(Map.of("quorumStays", false, "keptOnline", reason));
        }
        transcript.note(runId, QuorumGuard.sentence(quorum, server.node()));
        return Outcome.done(Map.of("quorumStays", true));
    }

    /** Notes why the server was not stopped. Returns the reason, shortened to fit a process variable. */
    static String noteKeptOnline(Transcript transcript, String runId, String server, String why) {
        transcript.note(runId, server + " was not stopped: " + why);
        return Excerpt.of(why, MAX_REASON);
    }
}
