package io.quiesce.web.control;

import io.quiesce.access.tokens.Tokens;
import io.quiesce.automation.powerfailure.Approval;
import io.quiesce.automation.powerfailure.Approvals;
import io.quiesce.automation.powerfailure.PowerFailures;
import io.quiesce.core.api.TokenEntry;
import io.quiesce.core.api.TokenEntry.State;
import io.quiesce.core.basics.Notifier;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.web.visitor.Visitor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Finds what would keep the report of a power failure from arriving, or from reaching a cluster, for the forecast and for a notification. */
@Component
public final class ReportObstacles {

    private static final Duration NOTICE = Duration.ofDays(14);

    private static final String LOOPBACK =
            "Reports from other machines cannot arrive, because server.address is not set and Quiesce listens on loopback. Set it, to 127.0.0.1 if the UPS daemon or a proxy runs on this machine.";

    private static final Logger log = LoggerFactory.getLogger(ReportObstacles.class);

    private final Approvals approvals;
    private final Tokens tokens;
    private final IdentityService identity;
    private final Notifier notifier;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final boolean hasAddress;
    private final PowerFailures failures;

    ReportObstacles(
            Approvals approvals,
            Tokens tokens,
            IdentityService identity,
            Notifier notifier,
            TransactionTemplate transaction,
            Clock clock,
            @Value("${server.address:}") String address,
            PowerFailures failures) {
        this.approvals = approvals;
        this.tokens = tokens;
        this.identity = identity;
        this.notifier = notifier;
        this.transaction = transaction;
        this.clock = clock;
        this.hasAddress = !address.isBlank();
        this.failures = failures;
    }

    /** @param subject under which it is notified once */
    private record Obstacle(String subject, Instant notifyFrom, String sentence) {}

    /** Returns a sentence for each obstacle that arises while this approval is valid. */
    public List<String> sentences(Approval approval) {
        return find(approval).stream().map(Obstacle::sentence).toList();
    }

    private List<Obstacle> find(Approval approval) {
        List<Obstacle> found = new ArrayList<>();
        if (!hasAddress) {
            found.add(new Obstacle("loopback-" + approval.no(), Instant.EPOCH, LOOPBACK));
        }
        List<String> uncovered = failures.findUncovered(approval);
        if (!uncovered.isEmpty()) {
            found.add(new Obstacle(
                    "uncovered-" + approval.no(),
                    Instant.EPOCH,
                    "This approval does not cover %s, which had no shutdown when it was requested. Request a new approval, or a power failure leaves that on."
                            .formatted(Naming.all(uncovered))));
        }
        List<TokenEntry> all = Visitor.bypassingRights(identity, () -> tokens.findOfGroup("powersupply"));
        all.stream()
                .filter(token -> token.expiresAt().isBefore(approval.until()))
                .filter(token ->
                        token.state() == State.active || (token.state() == State.expired && !isReplaced(token, all)))
                .forEach(token -> found.add(new Obstacle(
                        "token-" + token.id(),
                        token.expiresAt().minus(NOTICE),
                        "The token '%s' of %s %s at %s. A UPS that uses it cannot report after that, so give it a new one."
                                .formatted(
                                        token.name(),
                                        token.owner(),
                                        token.state() == State.active ? "expires" : "expired",
                                        TimeFormat.text(token.expiresAt())))));
        return found;
    }

    private static boolean isReplaced(TokenEntry token, List<TokenEntry> all) {
        return all.stream().anyMatch(other -> other.owner().equals(token.owner()) && other.state() == State.active);
    }

    @Scheduled(initialDelay = 10_000, fixedDelay = 60_000)
    void notifyPeople() {
        try {
            approvals.findOpen().stream()
                    .filter(approval -> approval.approvedBy() != null)
                    .flatMap(approval -> find(approval).stream())
                    .filter(obstacle -> obstacle.notifyFrom().isBefore(clock.instant()))
                    .forEach(obstacle -> transaction.executeWithoutResult(status -> notifier.notifyOnce(
                            obstacle.subject(),
                            List.of("administrator", "operator"),
                            "The shutdown on power failure needs attention",
                            obstacle.sentence(),
                            "")));
        } catch (RuntimeException e) {
            log.debug("the database cannot be used, or another engine has sent the notification", e);
        }
    }
}
