package io.quiesce.access.tokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.access.InitialLogins;
import io.quiesce.access.Rights;
import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.TokenEntry;
import io.quiesce.core.api.TokenEntry.State;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.transcript.TestRows;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.commons.codec.digest.DigestUtils;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/** When a token is issued and when it ends, with the logins of a real engine. */
class TokensIT {

    private static final Instant NOON = Instant.parse("2026-03-01T11:00:00Z");
    private static final Caller OPERATOR = new Caller("operator", Set.of("operator"), false);
    private static final Caller ADMIN = new Caller("admin", Set.of("administrator"), false);

    private static ProcessEngine engine;

    private final IdentityService identities = engine.getIdentityService();
    private final DataSource database = TestRows.migratedDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final InitialLogins initialLogins = new InitialLogins(
            identities, engine.getManagementService(), new PrintStream(OutputStream.nullOutputStream()));
    private final Tokens tokens = at(NOON);

    @BeforeAll
    static void anEngine() {
        engine = ProcessEngineConfiguration.createStandaloneInMemProcessEngineConfiguration()
                .setProcessEngineName("tokens")
                .setJdbcUrl("jdbc:h2:mem:tokens")
                .buildProcessEngine();
        Rights rights = new Rights(engine.getIdentityService(), engine.getAuthorizationService());
        rights.establish();
        rights.establishGroup("camunda-admin", "Camunda administrators", "all");
        rights.establishGroup(ServiceAccounts.GROUP, "Service accounts", "programs");
    }

    @AfterAll
    static void itIsGone() {
        engine.close();
    }

    @BeforeEach
    void theLoginsOfALabAndAServiceAccount() {
        identities.createUserQuery().list().forEach(user -> identities.deleteUser(user.getId()));
        initialLogins.establishLab(false);
        serviceAccountWithoutPassword();
    }

    private void serviceAccountWithoutPassword() {
        identities.saveUser(identities.newUser("ci"));
        identities.createMembership("ci", ServiceAccounts.GROUP);
    }

    private Tokens at(Instant now) {
        return new Tokens(
                new TokenRows(jdbc),
                new TokenOwners(identities),
                Clock.fixed(now, ZoneOffset.UTC),
                ZoneId.of("Europe/Berlin"),
                AuditInMemory.log(database, Clock.fixed(now, ZoneOffset.UTC)),
                TransactionOperations.withoutTransaction());
    }

    private IssuedToken issue(Caller caller, String name, String owner) {
        return tokens.issue(caller, new TokenRequest(name, "2026-03-01", owner));
    }

    private static void assertRefused(HttpStatus status, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        RequestRefused.class,
                        refused -> assertThat(refused.status()).isEqualTo(status.value()));
    }

    @Test
    void worksUntilTheEndOfItsLastDayInTheZoneOfThePages() {
        String secret = issue(OPERATOR, "laptop", "").secret();
        Instant midnight = Instant.parse("2026-03-01T23:00:00Z");

        assertThat(at(midnight.minusSeconds(1)).use(secret))
                .map(TokenUse::owner)
                .contains("operator");
        assertThat(at(midnight).use(secret)).isEmpty();
        assertThat(at(midnight).list(OPERATOR)).extracting(TokenEntry::state).containsExactly(State.expired);
        assertThat(at(midnight.plus(Duration.ofDays(30))).list(OPERATOR)).isEmpty();
    }

    @Test
    void onlyTheHashOfTheSecretIsStored() {
        IssuedToken issued = issue(OPERATOR, "laptop", "");

        assertThat(Tokens.hasTokenFormat(issued.secret())).isTrue();
        assertThat(jdbc.sql("select * from api_token").query().singleRow().toString() + issued)
                .contains(DigestUtils.sha256Hex(issued.secret()))
                .doesNotContain(issued.secret().substring(4));
    }

    @Test
    void itsOwnerOrAnAdministratorRevokesIt() {
        IssuedToken ofOperator = issue(OPERATOR, "laptop", "");
        IssuedToken ofAdmin = issue(ADMIN, "laptop", "");

        assertRefused(
                HttpStatus.NOT_FOUND,
                () -> tokens.revoke(OPERATOR, ofAdmin.token().id()));
        assertThat(tokens.revoke(ADMIN, ofOperator.token().id()).revokedBy()).isEqualTo("admin");

        assertThat(tokens.use(ofOperator.secret())).isEmpty();
        assertThat(tokens.use(ofAdmin.secret())).isPresent();
        assertThat(tokens.list(OPERATOR)).extracting(TokenEntry::state).containsExactly(State.revoked);
        assertThat(tokens.list(ADMIN)).extracting(TokenEntry::owner).containsExactly("admin", "operator");
    }

    @Test
    void noTokenOfALabSurvivesTheFirstRealStart() {
        List<IssuedToken> issued = List.of(issue(OPERATOR, "a", ""), issue(ADMIN, "b", ""), issue(ADMIN, "c", "ci"));
        initialLogins.establishLab(false);
        assertThat(issued).allMatch(token -> tokens.use(token.secret()).isPresent());

        initialLogins.establishAdministrator(false);

        assertThat(issued).noneMatch(token -> tokens.use(token.secret()).isPresent());
        assertThat(tokens.list(ADMIN)).extracting(TokenEntry::state).containsOnly(State.lapsed);
    }

    @Test
    void aNewUserOfTheSameNameInheritsNoToken() {
        String secret = issue(ADMIN, "pipeline", "ci").secret();

        identities.deleteUser("ci");
        assertThat(tokens.use(secret)).isEmpty();
        serviceAccountWithoutPassword();
        assertThat(tokens.use(secret)).isEmpty();
    }

    @Test
    void aTokenFromAnAdministratorNeverActsAsAPerson() {
        assertRefused(HttpStatus.FORBIDDEN, () -> issue(ADMIN, "second self", "approver"));
        identities.createMembership("approver", ServiceAccounts.GROUP);
        String secret = issue(ADMIN, "second self", "approver").secret();
        assertThat(tokens.use(secret)).isPresent();

        identities.deleteMembership("approver", ServiceAccounts.GROUP);

        assertThat(tokens.use(secret)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "' ', 2026-03-01",
        "<b>, 2026-03-01",
        "laptop, 2026-02-28",
        "laptop, 2027-03-02",
        "laptop, never",
        "laptop,",
        ", 2026-03-01"
    })
    void refusesAWrongNameOrLastDay(String name, String until) {
        assertRefused(HttpStatus.BAD_REQUEST, () -> tokens.issue(OPERATOR, new TokenRequest(name, until, null)));
        assertThat(tokens.list(OPERATOR)).isEmpty();
    }

    @Test
    void activeTokensHaveDifferentNamesAndALimit() {
        String first = issue(OPERATOR, "laptop", "").token().id();
        assertRefused(HttpStatus.CONFLICT, () -> issue(OPERATOR, "laptop", ""));
        for (int number = 1; number < Tokens.MAX_ACTIVE; number++) {
            issue(OPERATOR, "token " + number, "");
        }
        assertRefused(HttpStatus.CONFLICT, () -> issue(OPERATOR, "one more", ""));

        tokens.revoke(OPERATOR, first);

        assertThat(issue(OPERATOR, "laptop", "").token().state()).isEqualTo(State.active);
    }
}
