package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.basics.Starter;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ClusterRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Applies the rule {@code second-person} to the answer {@code approve}, at any task: in a runbook without a plan, that
 * answer alone lets changes pass.
 */
@Component
record SecondApprover(
        ClusterRules rules,
        ClusterLocks locks,
        SamePerson same,
        Engine engine,
        Approvers approvers,
        List<StandingApproval> standing) {

    /** Returns a sentence on who cannot approve the run's plan; an empty one if the rule excludes no person. */
    String sentence(String runId) {
        return starter(runId).map(RunStarter::sentence).orElse("");
    }

    Optional<String> requester(String runId) {
        return locks.findByRun(runId).map(approvers::requester);
    }

    /** Returns why this person may not approve; empty if the person may. */
    Optional<String> whyNot(String runId, Respondent person) {
        return starter(runId).flatMap(starter -> starter.refusal(person, same));
    }

    /**
     * Like {@link #whyNot}, in the transaction of an answer. Makes an exception if this person's standing approval,
     * given together with a second person, covers the plan.
     */
    Optional<String> refusal(String runId, Respondent person) {
        return whyNot(runId, person)
                .filter(any -> twoPersonApprovals(runId, person)
                        .flatMap(approval -> approval.covering(runId).stream())
                        .noneMatch(grant -> grant.person().equals(person.name())));
    }

    /** Whether the rule accepts this person's standing approval, which is known to cover the run's plan. */
    boolean acceptsGrant(String runId, Respondent person) {
        return whyNot(runId, person).isEmpty()
                || twoPersonApprovals(runId, person).findAny().isPresent();
    }

    private Stream<StandingApproval> twoPersonApprovals(String runId, Respondent person) {
        return standing.stream().filter(approval -> approval.isOfTwoPeople(runId, person.name()));
    }

    private Optional<RunStarter> starter(String runId) {
        return locks.findByRun(runId)
                .filter(lock -> rules.find(lock.cluster()).secondPerson())
                .map(lock -> new RunStarter(
                        Respondent.named(approvers.requester(lock), engine.identity()),
                        lock.person().equals(Starter.SCHEDULE)));
    }
}
