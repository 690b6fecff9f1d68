package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.QuorumGuard;
import io.quiesce.openvstorage.QuorumVerdict;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Excerpt;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Counts live just before the server is powered off, instead of relying on the survey. */
@Described(
        name = "Count masters",
        text = "Asks every Arakoon cluster which masters are healthy, and counts whether more than half "
                + "of them stay without the server of the approved plan.",
        sets = {
            @Described.Sets(name = "quorumStays", text = "true if the server may go"),
            @Described.Sets(name = "keptOnline", text = "why it may not")
        },
        refusesOnly = true,
        plan = true,
        doneWhen = "quorumStays")
@Component
final class CountMasters implements Step {

    private static final int LONGEST_REASON = 3900;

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
        String rootId = assignment.rootId();
        ShutdownPlan plan = plans.of(rootId, SurveyedShutdown.class).plan();
        Target server = new Target(plan.cluster(), plan.server());
        QuorumVerdict quorum = masters.without(server, assignment.runner());
        if (quorum instanceof QuorumVerdict.MustStayOn refused) {
            String reason = noteKeptOnline(transcript, rootId, server.node(), refused.why());
            return Outcome.done(Map.of("quorumStays", false, "keptOnline", reason));
        }
        transcript.note(rootId, QuorumGuard.sentence(quorum, server.node()));
        return Outcome.done(Map.of("quorumStays", true));
    }

    /** Notes why the server was not stopped. Returns the reason, shortened to fit a process variable. */
    static String noteKeptOnline(Transcript transcript, String rootId, String server, String why) {
        transcript.note(rootId, server + " was not stopped: " + why);
        return Excerpt.of(why, LONGEST_REASON);
    }
}
