package io.quiesce.record.audit;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Records events, and hands each to the {@link SiemLog} once it is committed. Takes no lock. Thread-safe. */
@Component
public final class AuditLog {

    private static final Logger log = LoggerFactory.getLogger(AuditLog.class);

    private static final String TOKEN = "quiesce.acting-token";

    private record ActingToken(String id, String name) {}

    private final AuditRows rows;
    private final HostIndex hosts;
    private final TransactionTemplate ownTransaction;
    private final SiemLog siem;
    private final Clock clock;
    private final RepeatedEvents repeatedEvents = new RepeatedEvents();
    private final Queue<AuditEvent> summaries = new ConcurrentLinkedQueue<>();

    AuditLog(JdbcClient jdbc, PlatformTransactionManager transactions, SiemLog siem, Clock clock) {
        this.rows = new AuditRows(jdbc);
        this.hosts = new HostIndex(jdbc);
        this.ownTransaction = new TransactionTemplate(transactions);
        this.ownTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.siem = siem;
        this.clock = clock;
    }

    /** Adds this token to each event that the current request causes from now on. */
    public static void nameToken(String id, String name) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            request.setAttribute(TOKEN, new ActingToken(id, name), RequestAttributes.SCOPE_REQUEST);
        }
    }

    private static AuditEvent withToken(AuditEvent event) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null
                        && request.getAttribute(TOKEN, RequestAttributes.SCOPE_REQUEST) instanceof ActingToken token
                ? event.withFirst("byTokenName", token.name()).withFirst("byToken", token.id())
                : event;
    }

    /**
     * Records an event in the caller's transaction, if there is one. So it is stored only if it takes effect. Secrets
     * are masked and long fields are cut; see {@link AuditRows#fit}.
     */
    public void record(AuditEvent event) {
        AuditEntry entry = rows.insert(clock.instant(), withToken(event), false);
        hosts.add(entry);
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            siem.write(entry.jsonLine());
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                siem.write(entry.jsonLine());
            }
        });
    }

    /**
     * Records a login or a refusal in a transaction of its own. {@link RepeatedEvents} are counted and summarised later. If
     * the database fails, the event is treated as a repeat: people must be able to log in when its disk is full.
     *
     * @return false if the event is only counted, as a repeat
     */
    public boolean recordAtOnce(AuditEvent given) {
        AuditEvent event = AuditRows.fit(withToken(given));
        boolean isNew = repeatedEvents.isNew(event, clock.instant());
        if (isNew && !commit(event)) {
            repeatedEvents.countUnrecorded(event, clock.instant());
        }
        return isNew;
    }

    /** Whether a person has lately caused so many events of a kind that no other table should list each of them. */
    public boolean isFlood(AuditKind kind, String person) {
        return repeatedEvents.isFlood(kind, person);
    }

    public Optional<AuditEntry> findLatest(AuditKind kind) {
        return rows.findLatest(kind);
    }

    @Scheduled(initialDelay = 60_000, fixedDelay = 60_000)
    void recordRepeats() {
        recordRepeats(clock.instant().minus(RepeatedEvents.PERIOD));
    }

    @EventListener(ContextClosedEvent.class)
    void recordAllRepeats() {
        recordRepeats(Instant.MAX);
    }

    private synchronized void recordRepeats(Instant begunBy) {
        // while the database fails, repeats are only counted and no summaries pile up in memory
        if (commitSummaries()) {
            summaries.addAll(repeatedEvents.close(begunBy));
            commitSummaries();
        }
    }

    private boolean commitSummaries() {
        for (AuditEvent next = summaries.peek(); next != null && commit(next); next = summaries.peek()) {
            summaries.remove();
        }
        return summaries.isEmpty();
    }

    private boolean commit(AuditEvent event) {
        try {
            ownTransaction.executeWithoutResult(status -> record(event));
            return true;
        } catch (DataAccessException | TransactionException failed) {
            // the package execution logs an outage, once
            log.debug("an event of the kind {} is recorded later", event.kind().value(), failed);
            return false;
        }
    }
}
