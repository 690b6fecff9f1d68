package io.quiesce.runbooks.questions;

import io.quiesce.core.basics.Administrators;
import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.ClusterRight;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.history.HistoricIdentityLinkLog;
import org.camunda.bpm.engine.task.IdentityLinkType;
import org.springframework.stereotype.Component;

/** Tells who stands behind a run, and whether the person who has approved its plan could still do so. Thread-safe. */
@Component
public final class Approvers {

    private final Decisions decisions;
    private final ClusterRules rules;
    private final Engine engine;
    private final ChildRuns children;

    Approvers(Decisions decisions, ClusterRules rules, Engine engine, ChildRuns children) {
        this.decisions = decisions;
        this.rules = rules;
        this.engine = engine;
        this.children = children;
    }

    /**
     * Returns who counts as the first of two people: the starter. Nobody has started the run of a maintenance window,
     * so there it is its first approver, and {@link Starter#SCHEDULE} until it has one.
     */
    public String requester(ClusterLock lock) {
        if (!lock.person().equals(Starter.SCHEDULE)) {
            return lock.person();
        }
        String rootId = children.find(lock.runId()).map(ChildRun::parentId).orElse(lock.runId());
        return decisions.forRun(rootId).all().stream()
                .filter(decision -> decision.is(DrawnQuestion.APPROVE))
                .map(Decision::person)
                .findFirst()
                .orElse(Starter.SCHEDULE);
    }

    /** Returns empty while the approval holds. */
    public Optional<String> whyApprovalHasLapsed(String runId) {
        return decisions
                .forRun(runId)
                .findLatest(decision -> decision.is(DrawnQuestion.APPROVE))
                .flatMap(approval -> {
                    Respondent person = Respondent.named(approval.person(), engine.identity());
                    return wouldBeAsked(person, approval.taskId())
                                    && rules.findByRun(runId)
                                            .refusal(ClusterRight.ANSWER, person.groups())
                                            .isEmpty()
                            ? Optional.empty()
                            : Optional.of(
                                    "%s, who approved it, no longer has the right to do so.".formatted(person.name()));
                });
    }

    private boolean wouldBeAsked(Respondent person, String taskId) {
        List<HistoricIdentityLinkLog> candidates = engine.history()
                .createHistoricIdentityLinkLogQuery()
                .taskId(taskId)
                .type(IdentityLinkType.CANDIDATE)
                .list();
        return !person.groups().isEmpty()
                && (candidates.isEmpty()
                        || person.groups().stream().anyMatch(Administrators.GROUPS::contains)
                        || candidates.stream()
                                .anyMatch(link -> link.getGroupId() == null
                                        ? person.name().equals(link.getUserId())
                                        : person.groups().contains(link.getGroupId())));
    }
}
