package io.quiesce.record.seal;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.record.seal.SealRows.Link;
import io.quiesce.record.seal.SealState.Verdict;
import io.quiesce.record.seal.chain.SealFault;
import io.quiesce.record.seal.chain.Verification;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Seals and verifies in the background, each on a thread of its own, so that no run waits for either. Thread-safe. */
@Component
public final class Seals implements DisposableBean {

    private static final Duration VERIFY_EVERY = Duration.ofDays(1);
    private static final Duration PAUSE_IN_BACKLOG = Duration.ofSeconds(5);
    private static final Duration WAIT_FOR_SEAL = Duration.ofSeconds(15);
    private static final Duration WAIT_FOR_VERDICT = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(Seals.class);

    private record Verified(Instant at, StoredChain.Basis basis, Verification result) {

        Verdict verdict() {
            if (result.faults().isEmpty()) {
                return Verdict.INTACT;
            }
            return result.lacksOnlyKeys() ? Verdict.UNKNOWN_KEY : Verdict.BROKEN;
        }
    }

    private final SealSettings settings;
    private final Sealer sealer;
    private final StoredChain chain;
    private final SealRows rows;
    private final SealPublisher news;
    private final Clock clock;
    private final ScheduledExecutorService sealing =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("seal"));
    private final ExecutorService verifying = Executors.newSingleThreadExecutor(DaemonThreads.named("seal-verify"));
    private final Semaphore exporting = new Semaphore(1);

    private volatile Future<?> verification = CompletableFuture.completedFuture(true);
    private volatile @Nullable Verified verified;
    private volatile String sealingTrouble = "";
    private volatile String verifyingTrouble = "";

    Seals(SealSettings settings, Sealer sealer, StoredChain chain, SealRows rows, SealPublisher news, Clock clock) {
        this.settings = settings;
        this.sealer = sealer;
        this.chain = chain;
        this.rows = rows;
        this.news = news;
        this.clock = clock;
    }

    /** Takes two short queries, and never verifies. */
    public SealState state() {
        Link head = rows.head();
        // in this order, so that a verification that has ended comes with its result
        boolean busy = !verification.isDone();
        Verified latest = verified;
        List<SealFault> faults = latest == null ? List.of() : latest.result().faults();
        return new SealState(
                latest == null ? Verdict.UNVERIFIED : latest.verdict(),
                latest == null ? null : latest.at(),
                latest == null ? null : latest.result().head(),
                busy,
                faults.stream().map(SealFault::sentence).toList(),
                head.number() == 0 ? null : head.stamp(),
                head.totalEvents(),
                rows.countAfter(head.lastEvent(), SealState.MAX_UNSEALED),
                latest == null ? List.of() : latest.result().keys(),
                (sealingTrouble + " " + verifyingTrouble).strip());
    }

    public Set<Long> unsealedAmong(Collection<Long> eventNumbers) {
        return rows.unsealedAmong(eventNumbers);
    }

    /** Seals what is new, and starts a verification. A long one continues after this call. */
    public void verifyAgain() {
        await(sealing.submit(this::seal), WAIT_FOR_SEAL);
        await(startVerification(), WAIT_FOR_VERDICT);
    }

    /** Where an export goes. */
    public interface Destination {
        OutputStream open() throws IOException;
    }

    /**
     * Seals what is new, and writes the whole chain as a zip archive.
     *
     * @return false, without opening the destination, while another export runs: each reads the whole chain
     */
    public boolean export(Destination destination) throws IOException {
        if (!exporting.tryAcquire()) {
            return false;
        }
        try {
            OutputStream out = destination.open();
            await(sealing.submit(this::seal), WAIT_FOR_SEAL);
            chain.export(out, LocalDateTime.now(clock));
            return true;
        } finally {
            exporting.release();
        }
    }

    /** The keys that this engine trusts, as an {@code allowed_signers} file. */
    public String allowedSigners() throws IOException {
        return chain.allowedSigners();
    }

    /** Call it before removing these runs, and remove none if it throws. */
    public void sealRemoval(List<String> runIds) {
        try {
            sealer.sealRemoval(runIds);
        } catch (IOException e) {
            throw new UncheckedIOException("old runs stay, because their removal cannot be sealed", e);
        }
    }

    /** Schedules the first seal soon after startup. The short delay leaves the CPU to the runs that are resumed. */
    @EventListener(ApplicationReadyEvent.class)
    void ready() {
        tickAfter(settings.every().dividedBy(10));
    }

    private void tickAfter(Duration pause) {
        if (!sealing.isShutdown()) {
            var unused = sealing.schedule(this::tick, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        boolean more = false;
        try {
            more = seal();
            if (isVerificationDue()) {
                var unused = startVerification();
            }
        } finally {
            tickAfter(more ? PAUSE_IN_BACKLOG : settings.every());
        }
    }

    private boolean isVerificationDue() {
        Verified latest = verified;
        try {
            return latest == null
                    || latest.at().plus(VERIFY_EVERY).isBefore(Instant.now(clock))
                    || !verifyingTrouble.isEmpty()
                    || !latest.basis().equals(chain.basis());
        } catch (IOException | RuntimeException e) {
            // the verification meets the same problem at once, and reports it
            return true;
        }
    }

    private boolean seal() {
        try {
            boolean more = sealer.sealPending();
            news.publishHead(rows.head().stamp());
            List<String> unreadable = sealer.unreadableRuns();
            sealingTrouble = unreadable.isEmpty()
                    ? ""
                    : "The record of run %s cannot be sealed. The log says why.".formatted(unreadable.get(0));
            return more;
        } catch (IOException | RuntimeException e) {
            sealingTrouble = reported("New entries cannot be sealed: ", e, sealingTrouble);
            return false;
        }
    }

    private synchronized Future<?> startVerification() {
        if (verification.isDone()) {
            verification = verifying.submit(this::verify);
        }
        return verification;
    }

    private void verify() {
        try {
            StoredChain.Basis basis = chain.basis();
            // an empty chain is a fault only if this engine has sealed before
            if (rows.head().number() > 0 || basis.lostHead().isPresent()) {
                Verified result = new Verified(Instant.now(clock), basis, chain.verify());
                verified = result;
                if (result.verdict() != Verdict.INTACT) {
                    news.publishFaults(result.result());
                }
            }
            verifyingTrouble = "";
        } catch (IOException | RuntimeException e) {
            // a damaged table must not leave an earlier "intact" standing
            Verified latest = verified;
            if (latest != null && latest.verdict() == Verdict.INTACT) {
                verified = null;
            }
            verifyingTrouble = reported("The seal cannot be verified: ", e, verifyingTrouble);
        }
    }

    /** Logs a problem once. The engine reports an outage of the database itself. */
    private String reported(String what, Exception problem, String before) {
        String trouble = what + DatabaseTrouble.describe(problem);
        if (!trouble.equals(before) && DatabaseTrouble.explain(problem).isEmpty() && !sealing.isShutdown()) {
            log.warn("{}", trouble);
        }
        return trouble;
    }

    private static void await(Future<?> work, Duration timeout) {
        try {
            work.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillAtWork) {
            log.debug("the work goes on in the background");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the seal has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void destroy() throws InterruptedException {
        sealing.shutdownNow();
        verifying.shutdownNow();
        if (!sealing.awaitTermination(3, TimeUnit.SECONDS)) {
            log.debug("a seal is still being made; the next start makes it again");
        }
    }
}
