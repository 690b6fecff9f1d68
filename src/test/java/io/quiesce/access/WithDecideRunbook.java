package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Deploys a runbook with two tasks for each test, and logs people in. */
@InAccess
public abstract class WithDecideRunbook {

    public static final String REST = "/engine-rest";
    public static final String PAGES_API = "/camunda/api/engine/engine/default";

    @LocalServerPort
    int port;

    @Autowired
    RepositoryService repository;

    @Autowired
    public RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    HistoryService history;

    @Autowired
    IdentityService identities;

    @Autowired
    AuthorizationService authorizations;

    @Autowired
    JdbcClient jdbc;

    String deployment;
    private final List<String> newcomers = new ArrayList<>();

    @BeforeEach
    void aRunbookWithTwoTasks() {
        deployment = repository
                .createDeployment()
                .name("decide")
                .addClasspathResource("access/decide.bpmn20.xml")
                .deploy()
                .getId();
    }

    @AfterEach
    void nothingIsLeft() {
        newcomers.forEach(identities::deleteUser);
        repository.createDeploymentQuery().list().forEach(it -> repository.deleteDeployment(it.getId(), true));
    }

    public Browser as(String login) {
        return Browser.basic(port, login, "lab");
    }

    Browser loggedIn(String person, String password) {
        Browser browser = Browser.anonymous(port);
        browser.form("/login", Map.of("user", person, "password", password));
        assertThat(browser.get("/runs").statusCode()).isEqualTo(200);
        return browser;
    }

    public String startedRun() {
        return runtime.startProcessInstanceByKey("decide").getId();
    }

    public String openTask() {
        return tasks.createTaskQuery().singleResult().getId();
    }

    /** Makes a login that is deleted after the test. */
    void newcomer(String id, String password, String... groups) {
        User user = identities.newUser(id);
        user.setPassword(password);
        identities.saveUser(user);
        newcomers.add(id);
        for (String group : groups) {
            identities.createMembership(id, group);
        }
    }

    public Browser operatorInTasklist() {
        Browser browser = Browser.anonymous(port);
        browser.logIn("tasklist", "operator");
        return browser;
    }

    public static void assertStatus(int expected, HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(expected);
    }
}
