package io.quiesce.steps;

import io.quiesce.plan.Debt;
import io.quiesce.plan.DebtKind;
import io.quiesce.runbooks.RunOver;
import io.quiesce.transcript.Debts;
import io.quiesce.transcript.RecordedDecision;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Step;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Records the debts of a finished run. They determine how its end is labelled. */
@Component
final class KeepDebts implements RunOver {

    /** Each skip of one of these steps is a debt. {@link StackSupport} reports the debts of the steps of a stack. */
    private static final Set<String> STEPS_OF_NO_STACK = Set.of(
            Step.nameOf(RunCommand.class), Step.nameOf(HaltApplications.class), Step.nameOf(StartApplications.class));

    private final List<StackSupport> stacks;
    private final Skipped skipped;
    private final RunValues records;
    private final Debts debts;
    private final Transcript transcript;

    KeepDebts(List<StackSupport> stacks, Skipped skipped, RunValues records, Debts debts, Transcript transcript) {
        this.transcript = transcript;
        this.stacks = stacks;
        this.skipped = skipped;
        this.records = records;
        this.debts = debts;
    }

    @Override
    public void over(String rootId) {
        for (StackSupport stack : stacks) {
            stack.owed(rootId).forEach(debt -> debts.keep(rootId, debt));
        }
        Debt.of(DebtKind.NODES_ON, stayOn(rootId)).ifPresent(debt -> debts.keep(rootId, debt));
        int leftOut = skipped.times(rootId, STEPS_OF_NO_STACK)
                + waitsLeftOut(transcript.lastDecisions(rootId, ConfirmedForce.ALL));
        if (leftOut > 0) {
            debts.keep(rootId, new Debt(DebtKind.STEPS, leftOut, List.of()));
        }
    }

    /**
     * Counts the waits that two people cut short while the awaited condition was false or unknown.
     *
     * @param decisions the latest first
     */
    static int waitsLeftOut(List<RecordedDecision> decisions) {
        int waits = 0;
        for (int i = 1; i < decisions.size(); i++) {
            RecordedDecision following = decisions.get(i - 1);
            if (endsAWait(decisions.get(i)) && following.choice().equals("confirm")) {
                waits++;
            }
        }
        return waits;
    }

    /** A person ends a wait by going on without its condition, or by skipping its failed sample. */
    private static boolean endsAWait(RecordedDecision decision) {
        return switch (decision.task()) {
            case "Task_DecideLongWait" -> decision.choice().equals("proceed");
            case "Task_ResolveFailure" -> decision.choice().equals("skip");
            default -> false;
        };
    }

    /** Returns the hosts, of any stack, that a person skipped and that did not shut down. */
    private Set<String> stayOn(String rootId) {
        Set<String> on = new TreeSet<>(skipped.of(rootId, ShutDownHosts.PHASE));
        on.removeAll(records.off(rootId));
        return on;
    }
}
