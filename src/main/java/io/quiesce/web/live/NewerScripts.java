package io.quiesce.web.live;

import io.quiesce.core.facts.Naming;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.forms.FormPart;
import io.quiesce.runbooks.forms.FormPartKind;
import io.quiesce.runbooks.questions.OfferedChoice;
import io.quiesce.runbooks.questions.TaskQuestion;
import io.quiesce.runbooks.release.DeployedTerms;
import io.quiesce.web.control.ClusterPrivileges;
import io.quiesce.web.control.NextRunStarter;
import io.quiesce.web.control.RemainingNodes;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.control.RunAbort;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.stereotype.Component;

/**
 * A run keeps the scripts that it started with. If they have changed since, a question about a failure says so, and
 * offers to end the run and plan its remaining work with the new ones. Thread-safe.
 */
@Component
record NewerScripts(
        IdentityService identity,
        DeployedDiagram diagrams,
        DeployedTerms terms,
        ChildRuns children,
        ClusterLocks locks,
        Holds holds,
        RunList runs,
        ClusterPrivileges privileges,
        RunAbort aborts,
        RepeatedRun again,
        RemainingNodes remaining,
        NextRunStarter starter) {

    static final String REPLAN = "replan";

    private static final int MAX_NAMED = 5;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int MAX_POLLS = 300;

    /** Returns the question as it is, unless a script has changed. */
    TaskQuestion addTo(TaskQuestion question, String runId, Visitor visitor) {
        List<String> changed = question.question().equals("Task_ResolveFailure")
                ? Visitor.bypassingRights(identity, () -> diagrams.findChangedScripts(runId))
                : List.of();
        if (changed.isEmpty()) {
            return question;
        }
        String sentence = "%s %s changed since this run was approved, but Retry would use the old text."
                .formatted(Naming.firstFew(changed, MAX_NAMED), Naming.verb(changed.size(), "has", "have"));
        return question.with(
                new FormPart(FormPartKind.advice, "", List.of(sentence)),
                new OfferedChoice(
                        REPLAN,
                        "Plan again with the new scripts",
                        "Aborts this run, and starts a new one for the work that is left. Its plan needs a new approval.",
                        false,
                        false,
                        obstacle(runId, visitor).orElse("")));
    }

    private Optional<String> obstacle(String runId, Visitor visitor) {
        RunFacts root = root(runId);
        if (!privileges.mayStart(visitor, root.cluster())
                || !privileges.isAllowed(visitor, Privilege.ABORT, root.cluster())) {
            return Optional.of("You may not abort and start runs on %s.".formatted(root.cluster()));
        }
        return aborts.obstacle(root.id())
                .or(() ->
                        Optional.ofNullable(holds.findAll().get(root.cluster())).map(Hold::refusal))
                .or(() -> Visitor.bypassingRights(identity, () -> terms.refusalOfLatest(runId, root.cluster())))
                .or(() -> again.button(root).isPresent()
                        ? Optional.empty()
                        : Optional.of("This run cannot be started again."));
    }

    /** Waits for the clean-up of the aborted run, which holds the cluster lock. */
    void replan(String runId, Visitor visitor) {
        obstacle(runId, visitor).ifPresent(why -> {
            throw RequestRefused.notNow(why);
        });
        RunFacts root = root(runId);
        aborts.abort(root.id(), visitor, "To plan again with the new scripts.");
        for (int poll = 0;
                locks.runExists(root.id()) || locks.findHeldByRun(root.id()).isPresent();
                poll++) {
            if (poll == MAX_POLLS) {
                throw RequestRefused.notNow("The run is aborted, but still cleans up. Start it again from its page.");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        boolean continues = remaining.button(root(runId)).isPresent();
        starter.start(root.runbook().key(), continues ? remaining.values(root.id()) : again.values(root.id()));
    }

    private RunFacts root(String runId) {
        return runs.find(children.find(runId).map(ChildRun::parentId).orElse(runId))
                .orElseThrow();
    }
}
