package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.identity.User;
import org.camunda.spin.plugin.variable.SpinValues;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The question of a run is read, answered, withdrawn and taken over in a real browser. */
@InEngine
@Tag(Part.BROWSER)
class AskedInBrowserIT {

    private static final String PASSWORD = "lab";
    private static final By QUESTION = By.cssSelector("#questions article");
    private static final By ANSWER = By.cssSelector("#questions .ask-choice button");
    private static final By FORCE = By.cssSelector("#questions .ask-choice .ask-force");

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @LocalServerPort
    int port;

    @Autowired
    RepositoryService repository;

    @Autowired
    RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    IdentityService identities;

    private String run = "";

    @BeforeEach
    void aRunAsks() {
        createPerson("nina", "operator");
        createPerson("aron", "approver");
        repository
                .createDeployment()
                .name("ask")
                .addClasspathResource("runs/ask.bpmn20.xml")
                .addClasspathResource("runs/ask.form")
                .enableDuplicateFiltering(false)
                .deploy();
        run = start();
    }

    @AfterEach
    void end() {
        runtime.createProcessInstanceQuery()
                .processDefinitionKey("ask")
                .list()
                .forEach(left -> runtime.deleteProcessInstance(left.getId(), "the test is over"));
    }

    @Test
    void aQuestionIsAnsweredOnThePageOfItsRunAndWithdrawnByKeysAlone() {
        pages.logIn(port, "nina", PASSWORD);
        pages.open(port, "/runs/" + run);
        pages.sees(QUESTION, "ovs-lab: still 1 left");
        pages.waitUntil(page -> page.getTitle().startsWith("(?)"));
        Axe.findsNothingSerious(browser.driver());

        pages.focus(FORCE);
        pages.press(Keys.ENTER);
        By comment = By.cssSelector("#questions textarea[required]");
        By send = By.cssSelector("#questions form [type=submit]");
        pages.focus(send);
        pages.press(Keys.ENTER);
        WebElement refusal = pages.see(By.cssSelector("#questions form [role=alert]"));
        assertThat(refusal.getText()).endsWith(".").doesNotContain("ENGINE");
        assertThat(refusal.getRect().y - pages.see(comment).getRect().y)
                .as("how far from its field it stands")
                .isBetween(-100, 150);
        assertThat(pages.focused()).isEqualTo(pages.see(comment));
        Axe.findsNothingSerious(browser.driver());

        pages.focused().sendKeys("it hangs");
        pages.focus(send);
        pages.press(Keys.ENTER);
        pages.sees(QUESTION, "Confirm force");
        pages.focus(ANSWER);
        pages.press(Keys.ENTER);

        pages.openTab("decisions");
        pages.sees(By.id("decisions"), "it hangs");
        pages.sees(By.id("decisions"), "nina\nchose Withdraw");
        pages.openTab("timeline");
        pages.sees(By.id("notes"), "nina withdrew");
        pages.seesNoError();
    }

    @Test
    void forceIsNotAskedForAnyMoreOnceItsCauseIsGone() {
        answer("nina", Map.of("decision", "destroy", "comment", "it hangs"));
        pages.logIn(port, "aron", PASSWORD);
        pages.open(port, "/runs/" + run);
        pages.sees(QUESTION, "Confirm force");

        // imitates the step that finds the drain finished
        runtime.setVariable(run, "drained", true);
        runtime.createMessageCorrelation("AskDrained").processInstanceId(run).correlate();

        pages.waitUntil(page -> !page.findElement(By.id("questions")).getText().contains("Confirm force"));
        pages.openTab("timeline");
        pages.sees(By.id("notes"), "'Confirm force' closed by itself");
        pages.seesNoError();
    }

    @Test
    void theBarCountsAgainWhenTheQuestionsOfTheRunChange() {
        By count = By.cssSelector(".q-top .q-open");
        // other classes share this engine, and may have left questions open
        long open = tasks.createTaskQuery().count();
        pages.logIn(port, "aron", PASSWORD);
        pages.open(port, "/runs/" + run);
        pages.sees(QUESTION, "still 1 left");
        pages.sees(count, String.valueOf(open));

        start();
        answer("nina", Map.of("decision", "destroy", "comment", "it hangs"));

        pages.sees(count, String.valueOf(open + 1));
        pages.seesNoError();
    }

    @Test
    void theFrontPageTellsOfANewQuestionInItsTitleAndByTheBrowser() {
        pages.logIn(port, "nina", PASSWORD);
        browser.driver()
                .executeCdpCommand(
                        "Browser.grantPermissions",
                        Map.of("origin", "http://127.0.0.1:" + port, "permissions", List.of("notifications")));
        pages.open(port, "/");
        String before = browser.driver().getTitle();
        assertThat(before).matches("\\(\\d+\\) .*");
        browser.driver().executeScript("""
                        window.told = [];
                        window.Notification = class extends Notification {
                          constructor(title, options) {
                            super(title, options);
                            told.push(options.body);
                          }
                        };
                        """);

        start();

        pages.waitUntil(page -> !page.getTitle().equals(before));
        assertThat(browser.driver().getTitle()).matches("\\(\\d+\\) .*");
        pages.waitUntil(page ->
                browser.driver().executeScript("return told.join()").toString().contains("till 1 left"));
        pages.seesNoError();
    }

    @Test
    void aWaitAndARefusalAreVisibleWithoutScrolling() {
        pages.logIn(port, "nina", PASSWORD);
        pages.open(port, "/runs");
        By row = By.xpath("//tr[.//a[contains(@href, '" + run + "')]]");
        pages.sees(row, "Waiting for an answer");

        // imitates a step that refuses to stop a server
        runtime.setVariable(run, "keptOnline", "ovs-e2 is off.");
        answer("nina", Map.of("decision", "wait"));
        tasks.complete(task());
        pages.open(port, "/runs/" + run);

        pages.reads(By.id("todo"), "ovs-e2 is off.");
        assertThat(browser.driver()
                        .executeScript("return document.getElementById('todo').getBoundingClientRect().bottom < 600"))
                .isEqualTo(true);
    }

    @Test
    void aColleaguesTaskIsTakenOverAndGivenBackInTasklist() {
        tasks.claim(task(), "aron");
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("nina", PASSWORD);

        tasklist.takeOver("Decide", "aron");
        assertThat(holder()).isEqualTo("nina");
        tasklist.giveBack();

        assertThat(holder()).isNull();
    }

    @Test
    void tasklistLeadsToTheRunAfterAStartOrAnAnswer() {
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("nina", PASSWORD);
        tasklist.showsNoAdvertisement();
        tasklist.isForEverybody("Decide", "Answer");
        tasklist.isForEverybody("Decide", "Live run");

        tasklist.openStartForm("ask");
        tasklist.start();
        tasklist.open("Decide");
        tasklist.choose("Wait");
        tasklist.complete();
        tasklist.toRuns();
        pages.sees(By.tagName("h1"), "Runs");
    }

    private String start() {
        return runtime.startProcessInstanceByKey(
                        "ask",
                        Map.of(
                                "place",
                                "ovs-lab",
                                "drain",
                                SpinValues.jsonValue(
                                                "{\"left\": 1, \"rows\": [{\"what\": \"db01\", \"node\": \"e1\"}]}")
                                        .create()))
                .getId();
    }

    private void answer(String person, Map<String, Object> values) {
        Desk.Answer answer = new Desk(port, person).post("/runs/" + run + "/questions/" + task(), values);
        assertThat(answer.status()).as(answer.message()).isEqualTo(200);
    }

    private String task() {
        return tasks.createTaskQuery().processInstanceId(run).singleResult().getId();
    }

    private String holder() {
        return tasks.createTaskQuery().processInstanceId(run).singleResult().getAssignee();
    }

    private void createPerson(String id, String group) {
        if (identities.createUserQuery().userId(id).count() == 0) {
            User user = identities.newUser(id);
            user.setPassword(PASSWORD);
            identities.saveUser(user);
            identities.createMembership(id, group);
        }
    }
}
