package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.ServiceAccounts;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** One person has tokens of their own and of a service account, and is still one person. */
@Tag(Part.STORIES)
class TokenStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String BY_HAND = "Task_SwitchOnByHand";

    @LocalServerPort
    private int port;

    @Autowired
    private IdentityService identities;

    @Autowired
    private Clock clock;

    private Desk ownToken;
    private Desk serviceToken;

    TokenStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @BeforeEach
    void anAdministratorWithTwoTokens() {
        login("solo", "administrator");
        login("robot", ServiceAccounts.GROUP);
        ownToken = token("solo");
        serviceToken = token("robot");
    }

    @AfterEach
    void bothAreGone() {
        identities.deleteUser("solo");
        identities.deleteUser("robot");
    }

    private void login(String id, String group) {
        User user = identities.newUser(id);
        user.setPassword("lab");
        identities.saveUser(user);
        List.of(group, "operator", "approver").forEach(each -> identities.createMembership(id, each));
    }

    private Desk token(String owner) {
        String until = LocalDate.now(clock).plusDays(30).toString();
        Desk.Answer issued = new Desk(port, "solo").post(Routes.TOKENS, new TokenRequest("story", until, owner));
        return new Desk(port, owner, issued.body().path("secret").asText());
    }

    private static Question question(Desk desk, StoryRun run) {
        return Json.read(
                "questions",
                desk.get(Routes.RUNS + "/" + run.id() + "/questions").body(),
                Question[].class)[0];
    }

    private static Desk.Answer answer(Desk desk, StoryRun run, String decision) {
        return desk.post(
                Routes.RUNS + "/" + run.id() + "/questions/"
                        + question(desk, run).task(),
                new AnswerRequest(decision, "in a hurry", null, null));
    }

    @Test
    void noTokenIsTheSecondPersonOfItsHolder() {
        hosts.fault("ovs-e1", Fault.HANGS_IN_BOOT);
        hosts.cutPower("ovs-e1");
        StoryRun run =
                start("open-vstorage-restart", Map.of("drainLimit", "PT10S")).approve();
        run.asks(BY_HAND);

        assertThat(question(serviceToken, run).choices())
                .filteredOn(Question.Choice::force)
                .extracting(Question.Choice::whyNot)
                .containsExactly(ServiceAccounts.NO_PERSON);
        assertThat(answer(serviceToken, run, "force-off").message()).isEqualTo(ServiceAccounts.NO_PERSON);
        assertThat(answer(ownToken, run, "force-off").status()).isEqualTo(200);

        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        confirmation.refuses("solo", "confirm", "someone other than solo");
        assertThat(answer(ownToken, run, "confirm").message()).contains("someone other than solo");
        assertThat(answer(serviceToken, run, "confirm").message()).isEqualTo(ServiceAccounts.NO_PERSON);
        confirmation.answerAs("approver", "refuse");
        run.asks(BY_HAND);
        assertThat(hosts.changes("force-off")).isEmpty();
    }

    @Test
    void aPlanThatLosesDataIsNotApprovedIfAServiceAccountStartedIt() {
        Map<String, Object> values = Map.of("reason", "power work", "leaveOut", "vpool1, ovs-e2");
        String id = serviceToken
                .post(Routes.RUNS, new StartRequest("open-vstorage-shutdown", hosts.name(), values, null))
                .body()
                .path("id")
                .asText();
        StoryRun run = new StoryRun(new Run(port, id, hosts.name()), port, time, jdbc);

        run.asks("Task_ApprovePlan")
                .refuses("solo", "approve", ServiceAccounts.NO_PERSON)
                .answerAs("solo", "reject");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aServiceAccountCannotAskForAnApprovalInAdvance() {
        assertThat(serviceToken.post("/in-advance", null).status()).isEqualTo(403);
        assertThat(ownToken.post("/in-advance", null).status()).isEqualTo(400);
    }
}
