package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lease.Leases;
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
public final class KeptCluster {

    private static final Logger log = LoggerFactory.getLogger(KeptCluster.class);

    private final Leases leases;
    private final Work work;
    private final TransactionTemplate transaction;
    private final AuditLog audit;

    KeptCluster(Leases leases, Work work, PlatformTransactionManager transactions, AuditLog audit) {
        this.leases = leases;
        this.work = work;
        this.transaction = new TransactionTemplate(transactions);
        this.audit = audit;
    }

    /**
     * Returns why the cluster lock outlasts the run; empty if the cluster is free or just held by an active run.
     *
     * @param goesOn whether the run is still active
     */
    public Optional<KeptReason> reason(String runId, boolean goesOn) {
        if (leases.isEffectUnknown(runId)) {
            return Optional.of(KeptReason.unknown);
        }
        if (goesOn || leases.ofRunIfAny(runId).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(work.isStuck(runId) ? KeptReason.stuck : KeptReason.cleaning);
    }

    /**
     * @param reason what was seen on the cluster, in the person's words
     * @throws RequestRefused if the person may not, the reason is missing or too long, or this run has left no lock to
     *     release
     */
    public void giveBack(String runId, Visitor visitor, @Nullable String reason) {
        visitor.require(Privilege.GIVE_BACK);
        String why = RunAbort.requireReason(reason, RunSentences.GIVING_BACK_NEEDS_REASON);
        boolean given = Boolean.TRUE.equals(transaction.execute(status -> {
            if (work.giveUpBeside(runId)) {
                leases.keepAsEffectUnknown(runId);
            }
            boolean freed = leases.free(runId, visitor.person(), why);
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
