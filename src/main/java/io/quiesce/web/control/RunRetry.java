package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.Work;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.RunList;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ManagementService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Retries everything stuck in a run: failed steps, unusable outcomes, jobs without retries, and the clean-up after a
 * deletion. The person who asks cannot tell these apart and does not need to.
 */
@Component
public final class RunRetry {

    private static final Logger log = LoggerFactory.getLogger(RunRetry.class);

    private final ManagementService management;
    private final IdentityService identity;
    private final RunList runs;
    private final ActivityQueries activityQueries;
    private final Work work;
    private final Transcript transcript;
    private final ClusterPrivileges privileges;
    private final AuditLog audit;

    RunRetry(
            ManagementService management,
            IdentityService identity,
            RunList runs,
            ActivityQueries activityQueries,
            Work work,
            Transcript transcript,
            ClusterPrivileges privileges,
            AuditLog audit) {
        this.management = management;
        this.identity = identity;
        this.runs = runs;
        this.activityQueries = activityQueries;
        this.work = work;
        this.transcript = transcript;
        this.privileges = privileges;
        this.audit = audit;
    }

    /** @throws RequestRefused if the person may not, there is no such run, or nothing of it is stuck */
    public void retry(String runId, Visitor visitor) {
        privileges.requireOnRun(visitor, Privilege.RETRY, runId);
        Visitor.bypassingRights(identity, () -> {
            List<String> jobs = activityQueries.failedJobs(runId);
            if (jobs.isEmpty() && !work.isStuck(runId)) {
                throw runs.instances(runId, 1).isEmpty()
                        ? RequestRefused.unknown("run", runId)
                        : RequestRefused.notNow(RunSentences.NOTHING_STUCK);
            }
            transcript.note(runId, "%s retried the stuck step.".formatted(visitor.person()));
            audit.record(AuditEvent.of(AuditKind.DECISION, visitor.person(), "Retried the stuck step")
                    .withRun(runId));
            if (!jobs.isEmpty()) {
                // only one attempt, so that the person sees the result at once
                management.setJobRetries(jobs, 1);
            }
            work.retryAll(runId);
            return runId;
        });
        log.info("what was stuck in run {} is tried again for {}", runId, visitor.person());
    }
}
