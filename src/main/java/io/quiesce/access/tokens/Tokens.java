package io.quiesce.access.tokens;

import io.quiesce.access.tokens.TokenRows.Row;
import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.TokenEntry;
import io.quiesce.core.api.TokenEntry.State;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Issues, checks and revokes tokens. Thread-safe. */
@Component("apiTokens")
public final class Tokens {

    static final int MAX_NAME = 64;
    static final int MAX_ACTIVE = 50;

    /** Lets scanners for secrets find a token, and distinguishes it from a password. */
    private static final String PREFIX = "qsc_";

    private static final int SECRET_BYTES = 32;
    private static final Pattern SECRET = Pattern.compile(PREFIX + "[0-9a-f]{" + 2 * SECRET_BYTES + "}");
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N} ._-]{1," + MAX_NAME + "}");
    private static final Duration LISTED_AFTER_END = Duration.ofDays(30);

    private final TokenRows rows;
    private final TokenOwners owners;
    private final Clock clock;
    private final ZoneId zone;
    private final AuditLog audit;
    private final TransactionOperations transaction;
    private final SecureRandom random = new SecureRandom();

    Tokens(
            TokenRows rows,
            TokenOwners owners,
            Clock clock,
            ZoneId zone,
            AuditLog audit,
            TransactionOperations transaction) {
        this.rows = rows;
        this.owners = owners;
        this.clock = clock;
        this.zone = zone;
        this.audit = audit;
        this.transaction = transaction;
    }

    public static boolean hasTokenFormat(String secret) {
        return SECRET.matcher(secret).matches();
    }

    /** Returns empty unless this is the secret of an active token. */
    public Optional<TokenUse> use(String secret) {
        return rows.findByHash(DigestUtils.sha256Hex(secret))
                .filter(row -> state(row) == State.active)
                .map(row -> new TokenUse(row.id(), row.name(), row.owner()));
    }

    /** Returns the owner of a token, also if it has ended. */
    public Optional<String> ownerOf(String secret) {
        return rows.findByHash(DigestUtils.sha256Hex(secret)).map(Row::owner);
    }

    public boolean isActive(TokenUse use) {
        return rows.findById(use.id()).filter(row -> state(row) == State.active).isPresent();
    }

    /** Returns the tokens that the caller manages, the active ones first. */
    List<TokenEntry> list(Caller caller) {
        return rows.findValidAt(clock.instant().minus(LISTED_AFTER_END)).stream()
                .filter(row -> caller.manages(row.owner()))
                .map(this::entry)
                .sorted(Comparator.comparing(token -> token.state() != State.active))
                .toList();
    }

    /** Returns the tokens of a group's members that are active, or have ended lately. */
    public List<TokenEntry> findOfGroup(String group) {
        List<String> members = owners.membersOf(group);
        return rows.findValidAt(clock.instant().minus(LISTED_AFTER_END)).stream()
                .filter(row -> members.contains(row.owner()))
                .map(this::entry)
                .toList();
    }

    /** Returns the service accounts for which the caller may issue tokens. */
    List<String> serviceAccounts(Caller caller) {
        return caller.isAdministrator() ? owners.membersOf(ServiceAccounts.GROUP) : List.of();
    }

    /** @throws RequestRefused if the caller may not, or a value is wrong */
    IssuedToken issue(Caller caller, TokenRequest request) {
        String owner = Optional.ofNullable(request.owner())
                .filter(name -> !name.isEmpty())
                .orElse(caller.login());
        caller.mayNotIssueFor(owner, serviceAccounts(caller)).ifPresent(why -> {
            audit.recordAtOnce(AuditEvent.of(AuditKind.REFUSED, caller.login(), "Was refused: " + why));
            throw RequestRefused.notAllowed(why).asRecorded();
        });
        String name = name(Objects.toString(request.name(), "").strip());
        Instant end = endOfDay(Objects.toString(request.until(), ""));
        requireRoom(owner, name);

        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        String secret = PREFIX + HexFormat.of().formatHex(bytes);
        Row row = new Row(UUID.randomUUID().toString(), name, owner, caller.login(), clock.instant(), end, null);
        owners.bind(owner, row.id(), !owner.equals(caller.login()));
        transaction.executeWithoutResult(status -> {
            rows.insert(row, DigestUtils.sha256Hex(secret));
            audit.record(event(AuditKind.TOKEN_ISSUED, caller, "Made", row).with("expires", end));
        });
        return new IssuedToken(entry(row), secret);
    }

    /** @throws RequestRefused if the caller manages no such token */
    TokenEntry revoke(Caller caller, String id) {
        Optional<Row> found = rows.findById(id);
        found.filter(token -> !caller.manages(token.owner()))
                .ifPresent(token -> audit.recordAtOnce(event(AuditKind.REFUSED, caller, "Tried to revoke", token)));
        Row row = found.filter(token -> caller.manages(token.owner()))
                .orElseThrow(() -> new RequestRefused(
                                RequestRefused.Kind.UNKNOWN,
                                "You have no token '%s'.".formatted(RequestRefused.quoted(id)))
                        .asRecorded());
        transaction.executeWithoutResult(status -> {
            if (rows.revoke(id, caller.login(), clock.instant())) {
                audit.record(event(AuditKind.TOKEN_REVOKED, caller, "Revoked", row));
            }
        });
        return entry(rows.findById(id).orElseThrow());
    }

    /** Revokes the tokens of a login that becomes a service account or ceases to be one, so that none comes back. */
    public void revokeAllOf(String owner, String person) {
        Caller caller = new Caller(person, Set.of(), false);
        for (Row row : rows.findValidAt(clock.instant())) {
            if (row.owner().equals(owner) && rows.revoke(row.id(), person, clock.instant())) {
                audit.record(
                        event(AuditKind.TOKEN_REVOKED, caller, "Revoked", row).with("cause", "service-account"));
            }
        }
    }

    private static AuditEvent event(AuditKind kind, Caller caller, String verb, Row token) {
        return AuditEvent.of(
                        kind, caller.login(), "%s the token '%s' of %s".formatted(verb, token.name(), token.owner()))
                .with("token", token.id())
                .with("user", token.owner());
    }

    LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), zone);
    }

    LocalDate latestDay() {
        return today().plusYears(1);
    }

    private static String name(String name) {
        if (!NAME.matcher(name).matches()) {
            throw RequestRefused.wrong(
                    "The name is '%s', expected 1 to %d letters, digits, spaces, dots, hyphens or underscores."
                            .formatted(RequestRefused.quoted(name), MAX_NAME));
        }
        return name;
    }

    private Instant endOfDay(String until) {
        try {
            LocalDate day = LocalDate.parse(until);
            if (!day.isBefore(today()) && !day.isAfter(latestDay())) {
                return day.plusDays(1).atStartOfDay(zone).toInstant();
            }
        } catch (DateTimeException noDay) {
            // refused below
        }
        throw RequestRefused.wrong("The expiry date ('until') is '%s', expected one from %s to %s."
                .formatted(RequestRefused.quoted(until), today(), latestDay()));
    }

    private void requireRoom(String owner, String name) {
        List<String> active = rows.findValidAt(clock.instant()).stream()
                .filter(row -> row.owner().equals(owner) && state(row) == State.active)
                .map(Row::name)
                .toList();
        if (active.contains(name)) {
            throw RequestRefused.notNow(
                    "%s has a token '%s' already. Revoke it, or choose another name.".formatted(owner, name));
        }
        if (active.size() >= MAX_ACTIVE) {
            throw RequestRefused.notNow(
                    "%s has %d active tokens, which is the limit. Revoke one.".formatted(owner, active.size()));
        }
    }

    private TokenEntry entry(Row row) {
        return new TokenEntry(
                row.id(),
                row.name(),
                row.owner(),
                row.issuedBy(),
                row.issuedAt(),
                row.expiresAt(),
                state(row),
                row.revokedBy());
    }

    private State state(Row row) {
        if (row.revokedBy() != null) {
            return State.revoked;
        }
        if (!clock.instant().isBefore(row.expiresAt())) {
            return State.expired;
        }
        return owners.isBound(row.owner(), row.id()) ? State.active : State.lapsed;
    }
}
