package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.camunda.bpm.engine.FilterService;
import org.camunda.bpm.engine.filter.Filter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An administrator sends the requests, so no refusal here is due to a missing right. */
@InAccess
class QueryDoorsIT {

    private static final String REST = "/engine-rest";

    @LocalServerPort
    int port;

    @Autowired
    AtomicInteger evaluations;

    @Autowired
    FilterService filters;

    @Autowired
    JdbcClient jdbc;

    private Browser admin;
    private String filter;

    @BeforeEach
    void aFilter() {
        evaluations.set(0);
        admin = Browser.basic(port, "admin", "lab");
        filter = filters.saveFilter(filters.newTaskFilter("mine")).getId();
    }

    @AfterEach
    void noFilterIsLeft() {
        filters.createFilterQuery().filterName("mine").list().stream()
                .map(Filter::getId)
                .forEach(filters::deleteFilter);
    }

    @Test
    void theEngineDescribesItsDoors() {
        assertThat(QueryDoor.all().map(door -> door.method() + " " + door.path()))
                .contains("GET /task", "POST /task/count", "POST /filter/create", "PUT /filter/{id}")
                .contains("POST /filter/{id}/list", "POST /filter/{id}/count", "POST /filter/{id}/singleResult");
    }

    @ParameterizedTest
    @MethodSource("io.quiesce.access.QueryDoor#all")
    void noneTakesAnExpressionOverRest(QueryDoor door) {
        for (String expression : door.expressions()) {
            refuses(door, expression, admin, REST);
        }
    }

    @ParameterizedTest
    @MethodSource("io.quiesce.access.QueryDoor#all")
    void noneTakesAnExpressionInCamundasPages(QueryDoor door) {
        Browser browser = Browser.anonymous(port);
        browser.logIn("tasklist", "admin");
        browser.get("/camunda/app/tasklist/default/"); // the session is new, and so is its token

        refuses(door, door.expressions().get(0), browser, "/camunda/api/engine/engine/default");
    }

    @ParameterizedTest
    @CsvSource({
        "assigneeExpression, ${ currentUser() }",
        "candidateGroupsExpression, ${currentUserGroups()}",
        "dueBeforeExpression, ${now()}"
    })
    void aFilterMayUseTheCurrentUserAndTime(String criterion, String expression) {
        String query = "{\"%s\": \"%s\"}".formatted(criterion, expression);

        assertThat(keep(query)).isEqualTo(204);

        assertThat(admin.post(REST + "/filter/" + filter + "/list", "{\"name\": \"Approve\"}")
                        .body())
                .isEqualTo("[]");
    }

    @Test
    void anOlderFilterIsReadAndMendedButNotRun() {
        String stored = "{\"orQueries\": [{\"dueAfterExpression\": \"%s\"}]}".formatted(Evaluations.EXPRESSION);
        jdbc.sql("update ACT_RU_FILTER set QUERY_ = ? where ID_ = ?")
                .params(stored, filter)
                .update();
        String path = REST + "/filter/" + filter;

        assertThat(admin.get(path).body()).contains(Evaluations.EXPRESSION);
        assertThat(admin.get(path + "/count").body())
                .contains("BadUserRequestException", "'mine'", Evaluations.EXPRESSION, "dueAfter", "${now()}");
        assertThat(admin.get(REST + "/filter?itemCount=true").body()).contains("The filter 'mine' has the expression");
        assertThat(evaluations).hasValue(0);
        assertThat(keep("{}")).isEqualTo(204);
        assertThat(admin.get(path + "/count").statusCode()).isEqualTo(200);
    }

    private int keep(String query) {
        String changed = "{\"resourceType\": \"Task\", \"name\": \"mine\", \"query\": %s}".formatted(query);
        return admin.put(REST + "/filter/" + filter, changed).statusCode();
    }

    private void refuses(QueryDoor door, String expression, Browser browser, String root) {
        String path = root + door.path().replace("{id}", filter);
        String body = door.body().formatted("{\"" + expression + "\": \"" + Evaluations.EXPRESSION + "\"}");

        HttpResponse<String> answer = switch (door.method()) {
            case "GET" ->
                browser.get(path + "?" + expression + "="
                        + URLEncoder.encode(Evaluations.EXPRESSION, StandardCharsets.UTF_8));
            case "POST" -> browser.post(path, body, browser.tokenHeader());
            default -> browser.put(path, body, browser.tokenHeader());
        };

        assertThat(evaluations).as(expression).hasValue(0);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
        if (!door.path().endsWith("/singleResult")) { // this endpoint has one message for all errors
            assertThat(answer.body()).containsIgnoringCase("expression");
        }
    }
}
