package io.quiesce.access;

import static io.quiesce.access.WithDecideRunbook.assertStatus;
import static org.awaitility.Awaitility.await;

import io.quiesce.Quiesce;
import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.runbooks.questions.Respondent;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Collection;
import org.awaitility.core.ConditionFactory;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;

/** An application that checks its directory accounts each second. A subclass names the database and the directory. */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "server.address=127.0.0.1",
            "quiesce.inventory=src/test/resources/engine/inventory.yml",
            "quiesce.lab=true",
            "quiesce.sso.confirm-every=1s",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@DirtiesContext
public abstract class WithDirectory {

    static final String[] OUR_PAGE = {"X-Requested-With", "quiesce"};

    @LocalServerPort
    protected int port;

    @Autowired
    IdentityService identities;

    @Autowired
    JdbcClient jdbc;

    @Value("${server.servlet.context-path:}")
    private String prefix;

    protected static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(300));
    }

    IssuedToken issuedTo(Browser person) {
        String request = Json.write(
                new TokenRequest("laptop", LocalDate.now().plusDays(7).toString(), null));
        HttpResponse<String> answer = person.post(prefix + Routes.TOKENS, request, OUR_PAGE);
        assertStatus(201, answer);
        return Json.read("a token", answer.body(), IssuedToken.class);
    }

    Browser tokenOf(Browser person) {
        return Browser.bearer(port, issuedTo(person).secret());
    }

    /** Reads the groups as an approval in advance does. */
    Collection<String> groupsOf(String user) {
        return Respondent.named(user, identities).groups();
    }

    /** Makes the last confirmation older than the default of {@code quiesce.sso.lapse-after}. */
    void sixteenMinutesPassFor(String user) {
        jdbc.sql("update directory_subject set confirmed_at = ? where user_id = ?")
                .params(OffsetDateTime.now().minusMinutes(16), user)
                .update();
    }
}
