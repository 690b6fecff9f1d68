package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.RunSentences;
import io.quiesce.web.visitor.Visitor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Explains why an ended run still holds the cluster lock: a command's effect is unknown, or the clean-up is unfinished.
 * An administrator who has inspected the cluster can release the lock, unless the clean-up is still running.
 */
@Component
public final class RetainedLocks {

    private static final Logger log = LoggerFactory.getLogger(RetainedLocks.class);

    private final ClusterLocks locks;
    private final Work work;
    private final TransactionTemplate transaction;
    private final AuditLog audit;

    RetainedLocks(ClusterLocks locks, Work work, PlatformTransactionManager transactions, AuditLog audit) {
        this.locks = locks;
        this.work = work;
        this.transaction = new TransactionTemplate(transactions);
        this.audit = audit;
    }

    /**
     * Returns why the cluster lock outlasts the run; empty if the cluster is free or just held by an active run.
     *
     * @param isActive whether the run is still active
     */
    public Optional<RetainedLockReason> reason(String runId, boolean isActive) {
        if (locks.isEffectUnknown(runId)) {
            return Optional.of(RetainedLockReason.unknown);
        }
        if (isActive || locks.findHeldByRun(runId).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(work.isStuck(runId) ? RetainedLockReason.stuck : RetainedLockReason.cleaning);
    }

    /**
     * @param reason what was seen on the cluster, in the person's words
     * @throws RequestRefused if the person may not, the reason is missing or too long, or this run has left no lock to
     *     release
     */
    public void release(String runId, Visitor visitor, @Nullable String reason) {
        visitor.require(Privilege.GIVE_BACK);
        String why = RunAbort.requireReason(reason, RunSentences.GIVING_BACK_NEEDS_REASON);
        boolean given = Boolean.TRUE.equals(transaction.execute(status -> {
            if (work.giveUpBeside(runId)) {
                locks.keepAsEffectUnknown(runId);
            }
            boolean freed = locks.releaseAfterCheck(runId, visitor.person(), why);
            if (freed) {
                audit.record(AuditEvent.of(AuditKind.LOCK_RELEASED, visitor.person(), "Released the cluster lock")
                        .withRun(runId)
                        .withComment(why));
            }
            return freed;
        }));
        if (!given) {
            throw RequestRefused.notNow(RunSentences.NOTHING_TO_GIVE_BACK);
        }
        log.info("the cluster of run {} was given back by {}", runId, visitor.person());
    }
}
